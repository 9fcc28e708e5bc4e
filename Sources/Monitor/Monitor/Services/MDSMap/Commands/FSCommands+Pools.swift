import CephEncoding
import CephTypes

// Data pools of file systems (src/mon/FSCommands.cc).

extension MDSMapService {
    static let filesystemPoolCommands: [Command] = [
        changeFilesystem("fs add_data_pool") { service, filesystem, call in
            try service.addDataPool(to: filesystem, call)
        },
        changeFilesystem("fs rm_data_pool") { service, filesystem, call in
            try service.removeDataPool(from: filesystem, call)
        },
    ]

    /// The number of a pool that is given by name or number. A number need not exist.
    private func pool(_ call: CommandCall, in map: OSDMap) throws -> Int64 {
        let name = try call.arguments.string("pool") ?? ""
        if let number = map.pool(named: name) { return number }
        guard let number = try? StrictInteger.parse32(name) else {
            throw CommandError(.noEntry, "pool '\(name)' does not exist")
        }
        return Int64(number)
    }

    /// Checks, as since 18, that a pool has not been used by another file system. Their objects would mix, and removing
    /// one file system would destroy the other.
    /// - Parameter remarks: text to put before the error message.
    func checkPoolIsFree(_ number: Int64, in map: OSDMap, _ remarks: String = "") throws {
        guard let pool = map.pools[number], pool.snaps.isEmpty else { return }
        let name = map.poolNames[number] ?? ""
        let applications = pool.applicationMetadata
        guard applications.isEmpty || applications.contains("cephfs") else {
            throw CommandError(
                .invalid, remarks + "RADOS pool '\(name)' has another non-CephFS application enabled.")
        }
        guard let (filesystem, role) = user(ofPool: number, taggedWith: applications["cephfs"] ?? [:]) else {
            return
        }
        throw CommandError(
            .invalid,
            remarks + "RADOS pool '\(name)' is already used by filesystem '\(filesystem)' as a '\(role)' pool"
                + " for application 'cephfs'")
    }

    /// The file system for which a pool is tagged. If the tags were removed by hand, the file system that lists the
    /// pool.
    private func user(
        ofPool pool: Int64, taggedWith tags: CephMap<String, String>
    ) -> (filesystem: String, role: String)? {
        for role in ["data", "metadata"] {
            if let filesystem = tags[role] { return (filesystem, role) }
        }
        guard let map = pending.filesystems.values.first(where: { $0.mdsMap.usesPool(pool) })?.mdsMap else {
            return nil
        }
        return (map.fsName, map.isDataPool(pool) ? "data" : "metadata")
    }

    private func addDataPool(to filesystem: Filesystem, _ call: CommandCall) throws -> RequestOutcome {
        let osdMap = osdMaps.map
        let pool = try pool(call, in: osdMap)
        var remarks = ""
        if call.level >= .reef { try checkPoolIsFree(pool, in: osdMap) }
        try checkPool(pool, for: .extraData, in: osdMap, &remarks)
        let name = filesystem.mdsMap.fsName
        if filesystem.mdsMap.isDataPool(pool) {
            remarks += "data pool \(pool) is already on fs \(name)"
            return .propose(CommandReply(status: remarks), now: true)
        }
        try osdMaps.mustHaveSettledPools()
        osdMaps.tag(pool: pool, as: "data", of: name)
        osdMaps.proposeNow()
        pending.modifyFilesystem(filesystem.fscid) { $0.mdsMap.dataPools.append(pool) }
        remarks += "added data pool \(pool) to fsmap"
        return .propose(CommandReply(status: remarks), now: true)
    }

    private func removeDataPool(from filesystem: Filesystem, _ call: CommandCall) throws -> RequestOutcome {
        let pool = try pool(call, in: osdMaps.map)
        guard pool >= 0 else { throw CommandError(.invalid, "invalid pool id '\(pool)'") }
        guard filesystem.mdsMap.dataPools.first != pool else {
            throw CommandError(.invalid, "cannot remove default data pool")
        }
        let place = filesystem.mdsMap.dataPools.firstIndex(of: pool)
        pending.modifyFilesystem(filesystem.fscid) { changed in
            if let place { changed.mdsMap.dataPools.remove(at: place) }
        }
        return .done(place == nil ? "" : "removed data pool \(pool) from fsmap")
    }
}
