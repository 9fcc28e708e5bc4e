import MonitorStore

// Runs the examples of the libraries' API pages on a monitor's data directory, which it changes.
let path = CommandLine.arguments[1]
try copyLease()
try printNewestEpoch(path: path)

let snapshot = try SnapshotStore(path: MonitorDirectory(path: path).database)
if let value = try snapshot.value(of: StoreKey("monmap", "1")) { try printMonitors(value: value) }
if let value = try snapshot.value(of: StoreKey("osdmap", "full_19")) { try printPlacements(value: value) }
try writeNote(store: MonitorDirectory(path: path).open())
