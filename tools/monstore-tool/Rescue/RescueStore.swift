import ArgumentParser
import CephAuth
import CephEncoding
import CephTypes
import FoundationEssentials
import Glibc
import MonitorStore
import NIOCore
import StoreAnalysis

/// `rescue`
struct RescueStore: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "rescue",
        abstract:
            "Makes a new store when all monitors are lost: from OSDs, and from what is left of old stores.",
        usage:
            "monstore-tool NEW rescue --osd-maps DIR … [--old STORE …] [--keyrings DIR …] [--members NAME=ADDRESS …]",
        discussion: """
            OSDs have the newest OSD maps. Logins, configuration, disk keys of encrypted OSDs and the maps of file \
            systems were only in the monitors' stores: give all that are left, and backups, however old or damaged. \
            Each part comes from its newest whole version. Nothing given is changed.

            Says first what was found, what is missing and what that means; then writes NEW, a data directory for one \
            monitor. Other monitors join it with empty data directories.
            """)

    @Argument(help: "the new data directory, such as /var/lib/ceph/mon/ceph-a", completion: .directory)
    var path: String
    @Option(
        parsing: .upToNextOption,
        help:
            "data directories of stopped OSDs, or stores that ceph-objectstore-tool --op update-mon-db has filled"
    )
    var osdMaps: [String] = []
    @Option(parsing: .upToNextOption, help: "data directories of monitors, and backups")
    var old: [String] = []
    @Option(parsing: .upToNextOption, help: "keyrings, or directories that contain keyrings")
    var keyrings: [String] = []
    @Option(
        parsing: .upToNextOption,
        help:
            "the monitors that will be, with addresses if no old store knows them (default: the one of NEW's name)"
    )
    var members: [String] = []
    @Flag(help: "only say what would be there and what would be missing") var dryRun = false
    @Flag(help: "don't ask on a terminal where later OSD maps may exist") var yes = false
    @Option(
        name: .customLong("for"), help: "next steps for systemd, cephadm, rook or proxmox (default: by NEW)")
    var deployment: Deployment?

    func validate() throws {
        guard !osdMaps.isEmpty || !old.isEmpty else {
            throw ValidationError(
                "from what? --osd-maps /var/lib/ceph/osd/ceph-* and --old with the old monitors' data directories"
            )
        }
    }

    func run() throws {
        let target = path.count > 1 && path.hasSuffix("/") ? String(path.dropLast()) : path
        try Self.refuseUsed(target)
        let material = try RescueMaterial(
            osdMaps: osdMaps, old: old, keyrings: keyrings, scratch: ScratchFolder("\(target).rescue"))
        defer { withExtendedLifetime(material.scratch) {} }
        let (rescue, hasNewAdministrator) = try material.rescue(
            members: members, default: Deployment.member(ofFolder: target))
        var output = Output()
        try rescue.describe(material, to: &output)
        guard !dryRun else {
            try output.line("\nnothing written (--dry-run)")
            return try output.finish()
        }
        try output.flush()
        // Programs have no terminal, and have read the plan before (--dry-run).
        if rescue.mayLosePools, !yes, try !Terminal.confirms("go on without these OSDs' maps?") {
            throw ToolError.notFound("nothing written")
        }
        try output.line("\nwriting \(target)")
        try output.flush()
        let folder = RescuedFolder(
            path: target, monitorKey: material.monitorKey ?? RescueMaterial.newKey(rescue.kindOfNewKeys),
            keepsAdministratorKey: hasNewAdministrator)
        try folder.write(rescue, engine: StoreSettings.shared.engineOfNew ?? .rocksdb)
        try output.line(
            "done: a store for \(rescue.monMap.ranks.map { "mon.\($0)" }.joined(separator: ", ")) of cluster \(rescue.osdMap.fsid)"
        )
        if hasNewAdministrator {
            try output.line(
                "no keyring had client.admin, so it has a new key: \(target)/ceph.client.admin.keyring")
        }
        try writeSteps(rescue, target, to: &output)
        try output.finish()
    }

    private static func refuseUsed(_ target: String) throws {
        guard
            access(target, F_OK) != 0
                || (try? FileManager.default.contentsOfDirectory(atPath: target))?.isEmpty == true
        else {
            throw ToolError(
                status: 64,
                description:
                    "\(target) is not empty: keep what is there (mv \(target) \(target).old), and give it "
                    + "with --old")
        }
    }

    private func writeSteps(_ rescue: Rescue, _ target: String, to output: inout Output) throws {
        let map = rescue.monMap
        let own = Deployment.member(ofFolder: target, in: map) ?? map.ranks.first ?? "NAME"
        try output.line("\nnext:")
        var steps = (deployment ?? Deployment(dataFolder: target)).rescueSteps(rescue, startOf: own)
        let others = map.ranks.filter { $0 != own }
        if !others.isEmpty {
            steps.insert(
                "copy \(target) to the hosts of \(others.joined(separator: ", ")), before any monitor starts",
                at: 0)
        }
        if !rescue.losses.isEmpty {
            steps.append("once `ceph -s` answers, go through the list of what is missing")
        }
        for (number, step) in steps.enumerated() { try output.line("  \(number + 1). \(step)") }
        try output.line(
            "Never start an old monitor on its old store again. With an empty data directory it may join.")
    }
}
