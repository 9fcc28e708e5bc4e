import CephCluster
import CephCommon
import CephEncoding
import CephPlacement
import MonitorStore
import NIOCore
import StoreCheck

extension PlantedDamage {
    static func services(_ store: SmallStore) -> [PlantedDamage] {
        [
            PlantedDamage(
                "Counter beyond the versions", "osdmap/last_committed", "the newest readable version"
            ) {
                $0.forgetLog()
                $0.set("osdmap", "last_committed", .max)
            },
            PlantedDamage(
                "First version beyond the last", "osdmap/first_committed", "prevents trimming"
            ) {
                $0.forgetLog()
                $0.set("osdmap", "first_committed", 500)
            },
            PlantedDamage(
                "First version gone", "kv/first_committed", "the oldest readable version is 4"
            ) {
                $0.forgetLog()
                $0.erase("kv", "1", "2", "3")
            },
            PlantedDamage("First counter gone", "mgr/first_committed", "missing or corrupt") {
                $0.forgetLog()
                $0.erase("mgr", "first_committed")
            },
            PlantedDamage("Last counter gone", "kv/last_committed", "versions exist up to 7") {
                $0.forgetLog()
                $0.erase("kv", "last_committed")
            },
            PlantedDamage("First version too high", .warning, "kv/first_committed", "versions exist from 1") {
                $0.forgetLog()
                $0.set("kv", "first_committed", 5)
            },
            PlantedDamage("Stray version", "osdmap/90", "above last_committed \(store.lastOSDMap)") {
                $0["osdmap", "90"] = OSDMap.Incremental(epoch: 90).encoded(
                    features: OSDMap().encodingFeatures)
            },
            PlantedDamage("Version that follows the last", "kv/8", "follows last_committed 7", .left) {
                $0["kv", "8"] = $0["kv", "7"]
            },
            PlantedDamage("Version gone that nobody knows", "kv/4", "leaves a gap", .left) {
                $0.forgetLog()
                $0.erase("kv", "4")
            },
            PlantedDamage("Last version lost", "kv/last_committed", "readable version is 6", .left) {
                $0.forgetLog()
                $0.truncate("kv", "7")
            },
            PlantedDamage(
                "Counters without versions", "config/first_committed", "is 50, above last_committed 5"
            ) {
                $0.forgetLog()
                $0.set("config", "first_committed", 50)
            },
            PlantedDamage("Map of another epoch", "osdmap/5", "it contains epoch 6, not 5", .left) {
                $0.forgetLog()
                $0["osdmap", "5"] = $0["osdmap", "6"]
            },
            PlantedDamage("First map of another epoch", "monmap/first_committed", "readable version is 2") {
                $0.forgetLog()
                $0["monmap", "1"] = $0["monmap", "2"]
            },
            PlantedDamage("Map of another epoch, in the log", "mdsmap/1", "it contains epoch 2, not 1") {
                $0["mdsmap", "1"] = $0["mdsmap", "2"]
            },
        ]
    }

    static func osdMaps(_ store: SmallStore) -> [PlantedDamage] {
        [
            PlantedDamage("Full map gone", "osdmap/full_7", "is missing or corrupt") {
                $0.forgetLog()
                $0.erase("osdmap", "full_7")
            },
            PlantedDamage("Many full maps gone", "osdmap/full_\(store.lastOSDMap)", "is missing or corrupt") {
                $0.forgetLog()

                for epoch in 1...store.lastOSDMap { $0.erase("osdmap", "full_\(epoch)") }
            },
            PlantedDamage("Full map with a bit turned", "osdmap/full_7", "corrupt") {
                $0.forgetLog()

                $0.flip("osdmap", "full_7", at: 60)
            },
            PlantedDamage("Full map of another epoch", "osdmap/full_7", "it contains epoch 8, not 7") {
                $0.forgetLog()

                $0["osdmap", "full_7"] = $0["osdmap", "full_8"]
            },
            PlantedDamage(
                "Full map that nobody made", "osdmap/full_7", "does not match the previous map with osdmap/7"
            ) {
                $0.forgetLog()

                try $0.edit("osdmap", "full_7", as: OSDMap.self, features: \.encodingFeatures) {
                    $0.poolMax += 1
                }
            },
            PlantedDamage(
                "Newest full map gone that was not seen yet", "osdmap/full_\(store.lastOSDMap)",
                "is missing or corrupt"
            ) {
                $0.forgetLog()
                $0.erase("osdmap", "full_\(store.lastOSDMap)")
                $0.set("osdmap", "full_latest", store.lastOSDMap - 1)
            },
            PlantedDamage("Newest full map is long gone", "osdmap/full_latest", "full_0 is unreadable") {
                $0.set("osdmap", "full_latest", 0)
            },
            PlantedDamage(
                "Newest full map points nowhere", "osdmap/full_latest",
                "is 99, above last_committed \(store.lastOSDMap)"
            ) {
                $0.set("osdmap", "full_latest", 99)
            },
            PlantedDamage("Newest full map is gone and unnamed", "osdmap/full_latest", "missing or corrupt") {
                $0.erase("osdmap", "full_latest")
            },
            PlantedDamage(
                "Full map after the last", "osdmap/full_40", "above last_committed \(store.lastOSDMap)"
            ) {
                try $0.edit("osdmap", "full_\(store.lastOSDMap)", as: OSDMap.self) { $0.epoch = 40 }
                $0["osdmap", "full_40"] = $0["osdmap", "full_\(store.lastOSDMap)"]
                $0.erase("osdmap", "full_\(store.lastOSDMap)")
            },
            PlantedDamage("Incremental gone, full map too", "osdmap/full_7", "is missing or corrupt", .left) {
                $0.forgetLog()
                $0.erase("osdmap", "7", "full_7")
            },
            PlantedDamage("Incremental with a bit turned", "osdmap/7", "corrupt") {
                $0.flip("osdmap", "7", at: 40)
            },
        ]
    }
}

extension PlantedDamage {
    static func auth(_ store: SmallStore) -> [PlantedDamage] {
        [
            PlantedDamage("Newest key table points nowhere", "auth/full_latest", "full_4 is unreadable") {
                $0.forgetLog()
                $0.set("auth", "full_latest", 4)
            },
            PlantedDamage("Key change cut off", "auth/3", "the value is corrupt", .left) {
                $0.forgetLog()
                $0.truncate("auth", "3")
            },
            PlantedDamage(
                "Key change that can't be applied", "auth/4", "cannot be applied to the previous", .left
            ) {
                $0.forgetLog()
                try $0.edit("auth", "4", as: AuthVersion.self) {
                    $0.changes.append(
                        .authData(type: AuthMonitorIncremental.cephx, data: ByteBuffer(string: "?")))
                }
            },
            PlantedDamage(
                "Key table of another mind", .warning, "auth/full_3", "does not match the previous auth",
                .left
            ) {
                $0.forgetLog()
                // Two full versions, with an incremental between them that the second does not include.
                var full = try AuthFull.decode(from: $0["auth", "full_1"])
                full.keys.version = 3
                $0["auth", "full_3"] = full.encoded()
                $0.set("auth", "full_latest", 3)
            },
        ]
    }

    static func monitor(_ store: SmallStore) -> [PlantedDamage] {
        [
            PlantedDamage("No magic", "monitor/magic", "a monitor refuses to start", .mended) {
                $0.erase("monitor", "magic")
            },
            PlantedDamage("Another magic", "monitor/magic", "is \"abracadabra\\n\"", .mended) {
                $0["monitor", "magic"] = ByteBuffer(string: "abracadabra\n")
            },
            PlantedDamage("Another cluster's id", "monitor/cluster_uuid", "the monmap has fsid", .left) {
                $0["monitor", "cluster_uuid"] = ByteBuffer(string: "00000000-0000-0000-0000-000000000001\n")
            },
            PlantedDamage("A map of another cluster", "monmap/1", "is from another cluster", .left) {
                $0.forgetLog()
                try $0.edit("monmap", "1", as: MonMap.self) { $0.fsid = CephUUID(high: 1, low: 2) }
            },
            PlantedDamage("A newer monitor's store", .warning, "monitor/feature_set", "40 (telepathy)", .left)
            {
                try $0.edit("monitor", "feature_set", as: CompatSet.self) {
                    $0.incompat.insert(CompatSet.Feature(40, "telepathy"))
                }
            },
            PlantedDamage("Interrupted copying", .warning, "mon_sync/in_sync", "was interrupted", .left) {
                $0.set("mon_sync", "in_sync", 1)
            },
            PlantedDamage("Release without a name", .warning, "min_mon_release", "an unknown release", .left)
            {
                $0.files.minMonRelease = "atlantic"
            },
            PlantedDamage("Key without a prefix", "nonsense", "no zero byte", .left) {
                var batch = WriteBatch()
                batch.put(Array("nonsense".utf8), ByteBuffer())
                $0.store.write(batch, sync: true)
            },
        ]
    }

    /// 16.2 stores a log summary with each version; later releases store each line under its own key.
    static func log(_ store: SmallStore) -> [PlantedDamage] {
        guard store != .pacific else {
            return [
                PlantedDamage(
                    "Log summary that the lines don't make", .warning, "logm/full_10",
                    "does not match the previous summary",
                    .left
                ) {
                    $0.forgetLog()
                    try $0.edit("logm", "full_10", as: LogSummary.self) { $0.sequence += 1 }
                },
                PlantedDamage("Log summary cut off", "logm/full_10", "the value is corrupt") {
                    $0.truncate("logm", "full_10")
                },
            ]
        }
        return [
            PlantedDamage("Line of the audit log gone", "logm/audit/00000003", "is missing, but paxos/") {
                $0.erase("logm", "audit/00000003")
            },
            PlantedDamage(
                "Line of the cluster log cut off", "logm/cluster/00000003", "differs from what paxos/"
            ) {
                $0.truncate("logm", "cluster/00000003")
            },
            PlantedDamage(
                "Line of the cluster log cut off, its origin gone", "logm/cluster/00000003", "corrupt", .left
            ) {
                $0.forgetLog()
                $0.truncate("logm", "cluster/00000003")
            },
        ]
    }

    static func gateways(_ store: SmallStore) -> [PlantedDamage] {
        guard store == .tentacle else { return [] }
        return [
            PlantedDamage("Map of the gateways gone", "nvmeofgw/2", "is missing, but paxos/") {
                $0.erase("nvmeofgw", "2")
            },
            PlantedDamage("Map of the gateways of another epoch", "nvmeofgw/2", "it contains epoch 3, not 2")
            {
                $0["nvmeofgw", "2"] = $0["nvmeofgw", "3"]
            },
            PlantedDamage(
                "Newest map of the gateways lost", "nvmeofgw/last_committed", "readable version is 2", .left
            ) {
                $0.forgetLog()
                $0.truncate("nvmeofgw", "3")
            },
        ]
    }
}
