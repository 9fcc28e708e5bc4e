import CephCluster
import CephCommands
import CephEncoding

/// Commands for mirrors of file systems in other clusters (src/mon/FSCommands.cc).
struct FSMirrorCommands: MDSMapCommands {
    let service: MDSMapService

    static let commands: [Command<MDSMapService>] = [
        changeFilesystem("fs mirror enable") { handler, filesystem, _ in
            if !filesystem.mirrorInfo.isMirrored {
                handler.pending.modifyFilesystem(filesystem.fscid) { $0.mirrorInfo.isMirrored = true }
            }
            return .done()
        },
        changeFilesystem("fs mirror disable") { handler, filesystem, _ in
            if filesystem.mirrorInfo.isMirrored {
                handler.pending.modifyFilesystem(filesystem.fscid) { $0.mirrorInfo = MirrorInfo() }
            }
            return .done()
        },
        changeFilesystem("fs mirror peer_add") { handler, filesystem, call in
            try handler.addPeer(to: filesystem, call)
        },
        changeFilesystem("fs mirror peer_remove") { handler, filesystem, call in
            try checkMirrored(filesystem)
            let uuid = try call.arguments.string("uuid") ?? ""
            guard filesystem.mirrorInfo.peers.contains(uuid) else {
                return .done("cannot find peer with uuid: \(uuid)")
            }
            handler.pending.modifyFilesystem(filesystem.fscid) {
                _ = $0.mirrorInfo.peers.removeValue(forKey: uuid)
            }
            return .done()
        },
    ]

    private static func checkMirrored(_ filesystem: Filesystem) throws {
        guard filesystem.mirrorInfo.isMirrored else {
            throw CommandError(
                .invalid, "Mirroring not enabled for filesystem '\(filesystem.mdsMap.fsName)'")
        }
    }

    private func addPeer(to filesystem: Filesystem, _ call: CommandCall) throws -> RequestOutcome {
        try Self.checkMirrored(filesystem)
        let uuid = try call.arguments.string("uuid") ?? ""
        let spec = try call.arguments.string("remote_cluster_spec") ?? ""
        guard let at = spec.utf8.firstIndex(of: UInt8(ascii: "@")) else {
            throw CommandError(.invalid, "invalid remote cluster spec -- should be <client>@<cluster>")
        }
        let cluster = MirrorInfo.Cluster(
            clientName: String(spec[..<at]), clusterName: String(spec[spec.utf8.index(after: at)...]),
            fsName: try call.arguments.string("remote_fs_name") ?? "")
        let peers = filesystem.mirrorInfo.peers
        guard !peers.contains(uuid), !peers.contains(where: { $0.value == cluster }) else {
            return .done("peer already exists")
        }
        pending.modifyFilesystem(filesystem.fscid) { $0.mirrorInfo.peers[uuid] = cluster }
        return .done()
    }
}
