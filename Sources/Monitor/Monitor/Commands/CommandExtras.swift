import CephCluster
import CephCommands
import CephCommon
import CephEncoding
import MonitorServices

/// The commands that a cluster has beyond the table of its release, because of what the monitor observes in it.
struct CommandExtras: Equatable, Sendable {

    /// Commands that are new with `cephx_auth_aes256k`, or that have a `key_type` parameter.
    private static let cipherCommands: Set = [
        "mon set", "auth rotate", "auth dump-keys", "auth wipe-rotating-service-keys", "auth add",
        "auth get-or-create", "auth get-or-create-key", "fs authorize",
    ]
    private static let squidCommandsInReef: Set = [
        "auth rotate", "mon disable_stretch_mode", "mgr module force disable",
        "dump_historic_ops_by_duration", "dump_ops_in_flight",
    ]

    private var hasCiphers = false
    private var hasSquidCommands = false
    private var hasPrimariesOfOnePool = false
    /// Some vendors' builds of 19.2 have the NVMe-oF service.
    private var hasGateways = false
    private(set) var hasNewerDaemons = false

    init() {}

    init(of monitor: Monitor) {
        hasNewerDaemons = monitor.isInQuorum && !UnsupportedRelease.versions(in: monitor.services).isEmpty
        hasPrimariesOfOnePool = monitor.has(.primariesOfOnePool)
        guard monitor.release < .tentacle else { return }
        hasCiphers = monitor.monmap.hasCiphers
        hasSquidCommands = monitor.release == .reef && monitor.has(.squidCommands)
        hasGateways = monitor.release == .squid && !monitor.services.gateways.map.groups.isEmpty
    }

    func table(at release: CephRelease) -> [CommandDescription] {
        var table = CommandTable.all[release]
        func adopt(from source: CephRelease, where matches: (String) -> Bool) {
            table.removeAll { matches(CommandSignature.prefix(of: $0.signature)) }
            table += CommandTable.all[source].filter { matches(CommandSignature.prefix(of: $0.signature)) }
        }
        if hasSquidCommands { adopt(from: .squid, where: Self.squidCommandsInReef.contains) }
        if hasCiphers { adopt(from: .tentacle, where: Self.cipherCommands.contains) }
        if hasGateways { adopt(from: .tentacle) { $0.hasPrefix("nvme-gw ") } }
        if hasPrimariesOfOnePool,
            let index = table.firstIndex(where: { $0.signature.hasPrefix("osd rm-pg-upmap-primary-all") })
        {
            table[index].signature = "osd rm-pg-upmap-primary-all name=pool,type=CephPoolname,req=false"
        }
        // The CLI would reject an unknown release itself, and the operator would never see the monitor's advice.
        if hasNewerDaemons,
            let index = table.firstIndex(where: { $0.signature.hasPrefix("osd require-osd-release ") })
        {
            let words = table[index].signature.split(separator: " ")
            let relaxed = words.map { $0.hasPrefix("name=release,") ? "name=release,type=CephString" : $0 }
            table[index].signature = relaxed.joined(separator: " ")
        }
        return table
    }
}
