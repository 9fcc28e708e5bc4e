import MonitorStore
import NIOCore

func printNewestEpoch(path: String) throws {
    let directory = try MonitorDirectory(path: path)
    let store = try SnapshotStore(path: directory.database)
    guard let epoch = try store.version("osdmap", "last_committed"),
        let value = try store.value(of: StoreKey("osdmap", "full_\(epoch)"))
    else { return }
    print("osdmap \(epoch) has \(value.readableBytes) bytes")
}

func writeNote(store: any KeyValueStore) throws {
    var transaction = StoreTransaction()
    transaction.put("kv", "last_committed", version: 6)
    transaction.put("mon_config_key", "notes/first", ByteBuffer(string: "plain text"))
    transaction.erase("mon_config_key", "notes/second")
    try store.apply(transaction)
    let note = try store.value(of: StoreKey("mon_config_key", "notes/first"))
    print("note: \(note.map(String.init(buffer:)) ?? "missing")")
}
