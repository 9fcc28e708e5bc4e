import CephCluster
import CephCommon
import CephEncoding
import MonitorStore
import NIOCore
import StoreCheck

/// One kind of corruption: how to inject it, how the store check reports it, and the expected result of a
/// repair.
package struct PlantedDamage: Sendable, CustomStringConvertible {
    package enum Outcome: Sendable {
        /// Repairing makes the store clean.
        case mended
        /// There is no safe repair, so repairing changes nothing.
        case left
    }

    package let description: String
    package let severity: Finding.Severity
    package let place: String
    /// A substring of the expected finding.
    package let says: String
    package let outcome: Outcome
    package let plant: @Sendable (DamagedStore) throws -> Void

    init(
        _ description: String, _ place: String, _ says: String, _ outcome: Outcome = .mended,
        plant: @escaping @Sendable (DamagedStore) throws -> Void
    ) {
        self.init(description, .error, place, says, outcome, plant: plant)
    }

    init(
        _ description: String, _ severity: Finding.Severity, _ place: String, _ says: String,
        _ outcome: Outcome = .mended, plant: @escaping @Sendable (DamagedStore) throws -> Void
    ) {
        self.description = description
        self.severity = severity
        self.place = place
        self.says = says
        self.outcome = outcome
        self.plant = plant
    }

    package static func all(in store: SmallStore) -> [PlantedDamage] {
        paxos(store) + replayed(store) + services(store) + osdMaps(store) + auth(store) + monitor(store)
            + log(store) + gateways(store)
    }
}

extension PlantedDamage {
    static func paxos(_ store: SmallStore) -> [PlantedDamage] {
        [
            PlantedDamage("A hole in the Paxos log", "paxos/30", "version 30…31 is missing or corrupt") {
                $0.erase("paxos", "30", "31")
            },
            PlantedDamage("Oldest Paxos versions gone", "paxos/first_committed", "the oldest version is 6") {
                $0.erase("paxos", "1", "2", "3", "4", "5")
            },
            PlantedDamage(
                "Paxos counter beyond its chain", "paxos/last_committed", "version 999 is unreadable"
            ) {
                $0.set("paxos", "last_committed", 999)
            },
            PlantedDamage("Paxos counter at its limit", "paxos/last_committed", "is unreadable") {
                $0.set("paxos", "last_committed", .max)
            },
            PlantedDamage(
                "Paxos counter turned back", "paxos/last_committed",
                "version \(store.lastPaxos) was committed"
            ) {
                $0.set("paxos", "last_committed", 40)
            },
            PlantedDamage(
                "All Paxos counters turned back", "paxos/last_committed", "its changes are in the store"
            ) {
                $0.set("paxos", "last_committed", 1)
                $0.set("paxos", "pending_v", 1)
                $0.set("paxos", "first_committed", 1)
            },
            PlantedDamage(
                "Last and pending version before the first", "paxos/last_committed",
                "version \(store.lastPaxos) was"
            ) {
                $0.forgetLog()
                $0.set("paxos", "last_committed", 1)
                $0.set("paxos", "pending_v", 1)
            },
            PlantedDamage(
                "Paxos counter gone", "paxos/last_committed", "versions exist up to \(store.lastPaxos)"
            ) {
                $0.erase("paxos", "last_committed")
            },
            PlantedDamage(
                "First Paxos version above the last", "paxos/first_committed",
                "above last_committed \(store.lastPaxos)"
            ) {
                $0.set("paxos", "first_committed", .max)
            },
            PlantedDamage(
                "First Paxos version too high", .warning, "paxos/first_committed", "versions exist from 1"
            ) {
                $0.set("paxos", "first_committed", 20)
            },
            PlantedDamage("Stray Paxos version", "paxos/500", "the only version that can be pending") {
                $0["paxos", "500"] = $0["paxos", "\(store.lastPaxos)"]
            },
            PlantedDamage("Pending version far ahead", "paxos/pending_v", "is 500") {
                $0.set("paxos", "pending_v", 500)
            },
            PlantedDamage("Pending version without its value", .warning, "paxos/pending_v", "as pending, but")
            {
                $0.set("paxos", "pending_v", store.lastPaxos + 1)
            },
            PlantedDamage(
                "Value that pending_v hides", .warning, "paxos/\(store.lastPaxos + 1)",
                "pending_v does not refer", .left
            ) {
                $0["paxos", "\(store.lastPaxos + 1)"] = $0["paxos", "\(store.lastPaxos)"]
            },
            PlantedDamage(
                "Last Paxos value but one lost", "paxos/last_committed",
                "version \(store.lastPaxos + 2) was committed"
            ) {
                $0["paxos", "\(store.lastPaxos + 2)"] = StoreTransaction().encoded()
                $0.set("paxos", "pending_v", store.lastPaxos + 2)
            },
            PlantedDamage(
                "Several monitors, last Paxos value but one lost", "paxos/\(store.lastPaxos + 1)",
                "\(store.lastPaxos + 2) was proposed", .left
            ) {
                try $0.edit("monmap", "2", as: MonMap.self) { map in _ = map.add(MonInfo(name: "b")) }
                $0.forgetLog()
                $0["paxos", "\(store.lastPaxos + 2)"] = StoreTransaction().encoded()
                $0.set("paxos", "pending_v", store.lastPaxos + 2)
            },
            PlantedDamage(
                "Last Paxos value but one lost, and pending_v wrong", "paxos/last_committed",
                "version \(store.lastPaxos + 2) was committed"
            ) { $0.loseLastButOne() },
            PlantedDamage(
                "Several monitors, last Paxos value but one lost, and pending_v wrong",
                "paxos/\(store.lastPaxos + 1)", "\(store.lastPaxos + 2) was proposed", .left
            ) {
                try $0.edit("monmap", "2", as: MonMap.self) { map in _ = map.add(MonInfo(name: "b")) }
                $0.forgetLog()
                $0.loseLastButOne()
            },
            PlantedDamage("Paxos value cut off", "paxos/20", "the value is corrupt") {
                $0.truncate("paxos", "20")
            },
            PlantedDamage(
                "Last Paxos values gone", "paxos/last_committed", "the newest is \(store.lastPaxos - 2)"
            ) {
                $0.erase("paxos", "\(store.lastPaxos - 1)", "\(store.lastPaxos)")
            },
            PlantedDamage(
                "Last Paxos value cut off", "paxos/last_committed", "the newest is \(store.lastPaxos - 1)"
            ) {
                $0.truncate("paxos", "\(store.lastPaxos)")
            },
            PlantedDamage("Paxos value with bytes after it", "paxos/20", "bytes are left") {
                var value = $0["paxos", "20"]
                value.writeInteger(UInt8(0))
                $0["paxos", "20"] = value
            },
            PlantedDamage("Several monitors, last Paxos value lost", "paxos/last_committed", "is 999", .left)
            {
                try $0.edit("monmap", "2", as: MonMap.self) { map in
                    _ = map.add(MonInfo(name: "b"))
                }
                // The value now differs from the one in the Paxos log.
                $0.forgetLog()
                $0.set("paxos", "last_committed", 999)
            },
        ]
    }

    static func replayed(_ store: SmallStore) -> [PlantedDamage] {
        [
            PlantedDamage("Agreed value gone", "osdmap/5", "is missing, but paxos/") {
                $0.erase("osdmap", "5")
            },
            PlantedDamage(
                "Agreed value is the one before", "mon_config_key/notes",
                "differs from what paxos/\(store.lastPaxos + 2) wrote"
            ) {
                $0.commit { $0.put("mon_config_key", "notes", ByteBuffer(string: "old")) }
                $0.commit { $0.put("mon_config_key", "notes", ByteBuffer(string: "new")) }
                $0["mon_config_key", "notes"] = ByteBuffer(string: "old")
            },
            PlantedDamage(
                "Two values, and no proof for either", "mon_config_key/notes", "cannot determine which", .left
            ) {
                $0.commit { $0.put("mon_config_key", "notes", ByteBuffer(string: "new")) }
                $0["mon_config_key", "notes"] = ByteBuffer(string: "nEw")
            },
            PlantedDamage(
                "Erased key is back", "mon_config_key/ghost", "but paxos/\(store.lastPaxos + 2) erased it"
            ) {
                $0.commit { $0.put("mon_config_key", "ghost", ByteBuffer(string: "boo")) }
                $0.commit { $0.erase("mon_config_key", "ghost") }
                $0["mon_config_key", "ghost"] = ByteBuffer(string: "boo")
            },
            PlantedDamage(
                "Key of an erased range, of unknown origin", "osd_snap/removed_snap_1", "erased it", .left
            ) {
                $0["osd_snap", "removed_snap_1"] = ByteBuffer(string: "boo")
            },
            PlantedDamage("Service counter of three bytes", "logm/last_committed", "the value is corrupt") {
                $0.truncate("logm", "last_committed", by: 5)
            },
            PlantedDamage("Service counter turned back", "kv/last_committed", "differs from what paxos/") {
                $0.set("kv", "last_committed", 3)
            },
        ]
    }
}
