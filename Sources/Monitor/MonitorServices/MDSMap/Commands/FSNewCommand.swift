import CephCluster
import CephCommands
import CephEncoding
import CephPlacement
import ConsensusTypes

/// `ceph fs new`: creates a file system (src/mon/FSCommands.cc).
struct FSNewCommand: MDSMapCommands {
    let service: MDSMapService

    static let commands: [Command<MDSMapService>] = [change("fs new") { try $0.newFilesystem($1) }]

    private var validator: FSPoolValidator { FSPoolValidator(service: service) }

    private func newFilesystem(_ call: CommandCall) throws -> RequestOutcome {
        let osdMap = osdMaps.committed
        let metadata = try pool("metadata", call, in: osdMap)
        let data = try pool("data", call, in: osdMap)
        guard data.number != 0 else {
            throw CommandError(
                .invalid,
                "pool '\(data.name)' has id 0, which CephFS does not allow. "
                    + "Use another pool or recreate it to get a non-zero pool id.")
        }
        let name = try call.arguments.string("fs_name") ?? ""
        guard !name.isEmpty else { throw CommandError(.invalid, "Filesystem name may not be empty") }
        if let known = pending.filesystem(named: name)?.mdsMap {
            guard known.dataPools.first == data.number, known.metadataPool == metadata.number else {
                throw CommandError(.invalid, "filesystem already exists with name '\(name)'")
            }
            return .propose(CommandReply(status: "filesystem '\(name)' already exists"), now: true)
        }
        let isForced = try call.arguments.bool("force")
        let overlays = try call.arguments.bool("allow_dangerous_metadata_overlay")
        try checkNew(
            name, call, metadata: metadata, data: data.number, isForced: isForced, overlays: overlays)
        let fscid = try newFSCID(call, isForced: isForced)
        let settings = try newSettings(call)
        var remarks = ""
        for (pool, use) in [(data.number, FSPoolValidator.Use.defaultData), (metadata.number, .metadata)] {
            if call.release >= .reef, !isForced, !overlays {
                try validator.checkPoolIsFree(pool, in: osdMap, remarks)
            }
            try validator.checkPool(pool, for: use, in: osdMap, isForced: isForced, &remarks)
        }
        try osdMaps.mustHaveSettledPools()
        let recovers = try call.arguments.bool("recover")
        let created = pending.createFilesystem(
            named: name, metadataPool: metadata.number, dataPool: data.number, fscid: fscid,
            recover: recovers, at: environment.now)
        let statuses = try FSSettingCommands(service: service).set(settings, of: created, call, remarks)
        osdMaps.tag(pool: data.number, as: "data", of: name, with: service)
        osdMaps.tag(pool: metadata.number, as: "metadata", of: name, with: service)
        osdMaps.prepareMetadataPool(metadata.number, with: service)
        if !recovers { assignRanks(of: created, name) }
        remarks += "new fs with metadata pool \(metadata.number) and data pool \(data.number)"
        remarks += statuses.map { "; \($0)" }.joined()
        return .propose(CommandReply(status: remarks), now: true)
    }

    /// The settings after the word `set` at the end of the command: variables of `fs set`, each with its value.
    private func newSettings(_ call: CommandCall) throws -> [(variable: String, value: String)] {
        let words = try call.release >= .tentacle ? call.arguments.strings("set") : []
        guard let first = words.first else { return [] }
        guard first == "set" else { throw CommandError(.invalid, "invalid command") }
        guard words.count > 1, !words.count.isMultiple(of: 2) else {
            throw CommandError(
                .invalid, "incomplete list of key-val pairs provided \(words.count - 1)")
        }
        return stride(from: 1, to: words.count, by: 2).map { (words[$0], words[$0 + 1]) }
    }

    private func pool(
        _ argument: String, _ call: CommandCall, in map: OSDMap
    ) throws -> (name: String, number: Int64) {
        let name = try call.arguments.string(argument) ?? ""
        guard let number = map.pool(named: name) else {
            throw CommandError(.noEntry, "pool '\(name)' does not exist")
        }
        return (name, number)
    }

    private func checkNew(
        _ name: String, _ call: CommandCall, metadata: (name: String, number: Int64), data: Int64,
        isForced: Bool, overlays: Bool
    ) throws {
        if !isForced, objectCount(ofPool: metadata.number) > 0 {
            throw CommandError(
                .invalid,
                "pool '\(metadata.name)' already contains some objects. Use an empty pool instead.")
        }
        guard pending.filesystems.isEmpty || pending.enableMultiple else {
            throw CommandError(
                .invalid,
                "Creation of multiple filesystems is disabled.  To enable this experimental feature, use "
                    + "'ceph fs flag set enable_multiple true'")
        }
        let isUsed = pending.filesystems.values.contains {
            $0.mdsMap.isDataPool(data) || $0.mdsMap.metadataPool == metadata.number
        }
        guard overlays || !isUsed else {
            throw CommandError(
                call.release >= .reef ? .invalid : .exists,
                "Filesystem '\(name)' is already using one of the specified RADOS pools. This should ONLY be"
                    + " done in emergencies and after careful reading of the documentation."
                    + " Pass --allow-dangerous-metadata-overlay to permit this.")
        }
    }

    /// The requested id, which must fit into 32 bits.
    private func newFSCID(_ call: CommandCall, isForced: Bool) throws -> Int32? {
        guard let wanted = try call.arguments.int("fscid") else { return nil }
        guard isForced else {
            throw CommandError(.invalid, "Pass --force to create a file system with a specific ID")
        }
        guard let fscid = Int32(exactly: wanted), fscid >= 0 else {
            throw CommandError(.invalid, "file system ID '\(wanted)' is out of range")
        }
        guard !pending.filesystems.contains(fscid) else {
            throw CommandError(.invalid, "filesystem already exists with id '\(wanted)'")
        }
        return fscid
    }

    /// Assigns the ranks at once, so that there is no warning of a file system without an MDS.
    private func assignRanks(of fscid: Int32, _ name: String) {
        for rank in 0..<max(1, pending.filesystems[fscid]?.mdsMap.maxMDS ?? 1) {
            guard let standby = pending.replacement(for: MDSRole(fscid: fscid, rank: rank)) else { return }
            context.clusterLog(
                .info, "\(standby.humanName) assigned to filesystem \(name) as rank \(rank)")
            pending.promote(standby.globalID, in: fscid, rank: rank)
        }
    }

    /// The number of objects in a pool, as the manager last reported it.
    private func objectCount(ofPool pool: Int64) -> Int64 {
        osdMaps.poolSum(pool)?.numObjects ?? 0
    }
}
