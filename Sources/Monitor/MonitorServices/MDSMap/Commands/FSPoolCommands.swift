import CephCluster
import CephCommands
import CephCommon
import CephEncoding
import CephPlacement

/// Commands that add and remove data pools (src/mon/FSCommands.cc).
struct FSPoolCommands: MDSMapCommands {
    let service: MDSMapService

    static let commands: [Command<MDSMapService>] = [
        changeFilesystem("fs add_data_pool") { handler, filesystem, call in
            try handler.addDataPool(to: filesystem, call)
        },
        changeFilesystem("fs rm_data_pool") { handler, filesystem, call in
            try handler.removeDataPool(from: filesystem, call)
        },
    ]

    private var validator: FSPoolValidator { FSPoolValidator(service: service) }

    /// The number of a pool that is given by name or number. A number need not exist.
    private func pool(_ call: CommandCall, in map: OSDMap) throws -> Int64 {
        let name = try call.arguments.string("pool") ?? ""
        if let number = map.pool(named: name) { return number }
        guard let number = try? CephNumberText.int32(name) else {
            throw CommandError(.noEntry, "pool '\(name)' does not exist")
        }
        return Int64(number)
    }

    private func addDataPool(to filesystem: Filesystem, _ call: CommandCall) throws -> RequestOutcome {
        let osdMap = osdMaps.committed
        let pool = try pool(call, in: osdMap)
        var remarks = ""
        if call.release >= .reef { try validator.checkPoolIsFree(pool, in: osdMap) }
        try validator.checkPool(pool, for: .extraData, in: osdMap, &remarks)
        let name = filesystem.mdsMap.fsName
        if filesystem.mdsMap.isDataPool(pool) {
            remarks += "data pool \(pool) is already on fs \(name)"
            return .propose(CommandReply(status: remarks), now: true)
        }
        try osdMaps.mustHaveSettledPools()
        osdMaps.tag(pool: pool, as: "data", of: name, with: service)
        pending.modifyFilesystem(filesystem.fscid) { $0.mdsMap.dataPools.append(pool) }
        remarks += "added data pool \(pool) to fsmap"
        return .propose(CommandReply(status: remarks), now: true)
    }

    private func removeDataPool(from filesystem: Filesystem, _ call: CommandCall) throws -> RequestOutcome {
        let pool = try pool(call, in: osdMaps.committed)
        guard pool >= 0 else { throw CommandError(.invalid, "invalid pool id '\(pool)'") }
        guard filesystem.mdsMap.dataPools.first != pool else {
            throw CommandError(.invalid, "cannot remove default data pool")
        }
        let index = filesystem.mdsMap.dataPools.firstIndex(of: pool)
        pending.modifyFilesystem(filesystem.fscid) { changed in
            if let index { changed.mdsMap.dataPools.remove(at: index) }
        }
        return .done(index == nil ? "" : "removed data pool \(pool) from fsmap")
    }
}
