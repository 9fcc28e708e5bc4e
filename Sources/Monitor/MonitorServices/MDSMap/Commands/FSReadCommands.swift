import CephCluster
import CephCommands
import CephCommon
import CephEncoding
import CephPlacement

/// Read-only commands for file systems (src/mon/MDSMonitor.cc, preprocess_command).
struct FSReadCommands: MDSMapCommands {
    let service: MDSMapService

    static let commands: [Command<MDSMapService>] = [
        query("fs dump") { handler, call in
            let map = try handler.mapToDump(call)
            var reply = call.reply(plain: map.text(at: call.release)) { $0.dump("fsmap", map) }
            reply.status = "dumped fsmap epoch \(map.epoch)"
            return reply
        },
        query("fs compat show") { handler, call in
            call.reply(compat: try handler.visibleFilesystem(call).mdsMap.compat)
        },
        query("fs ls") { handler, call in
            let filesystems = handler.visibleMap(call).filesystems.values.map(\.mdsMap)
            return call.reply(plain: handler.list(filesystems)) { formatter in
                formatter.array("filesystems") { list in
                    for map in filesystems { list.object("filesystem") { handler.dump(map, to: &$0) } }
                }
            }
        },
        query("fs get") { handler, call in
            let filesystem = try handler.visibleFilesystem(call)
            return call.reply(plain: filesystem.text(at: call.release)) { $0.dump("filesystem", filesystem) }
        },
        query("fs lsflags") { handler, call in
            let flags = try handler.visibleFilesystem(call).mdsMap.flags.states(at: call.release)
            return call.reply(plain: flags.filter(\.isSet).map { " " + $0.name }.joined()) { formatter in
                formatter.object("flags_state") { for (name, isSet) in flags { $0.bool(name, isSet) } }
            }
        },
        query("fs feature ls") { handler, call in
            let names = FSFeatures.names(at: handler.context.clientFeatureRelease).enumerated()
            return call.reply(plain: names.map { "\($0) \($1)\n" }.joined()) { formatter in
                formatter.array("cephfs_features") { list in
                    for (index, name) in names {
                        list.object("feature") {
                            $0.int("index", index)
                            $0.string("name", name)
                        }
                    }
                }
            }
        },
    ]

    private func visibleFilesystem(_ call: CommandCall) throws -> Filesystem {
        let name = try call.arguments.string("fs_name") ?? ""
        guard let filesystem = visibleMap(call).filesystem(named: name) else {
            throw CommandError(.noEntry, "filesystem '\(name)' not found")
        }
        return filesystem
    }

    /// The newest map as the caller may see it. Older versions are shown unfiltered to every caller.
    private func mapToDump(_ call: CommandCall) throws -> FSMap {
        guard let epoch = try call.arguments.int("epoch") else { return visibleMap(call) }
        guard let version = UInt64(exactly: epoch), let value = try service.value(version) else {
            throw CommandError(.noEntry, "")
        }
        return try CephDecoder.decode(FSMap.self, from: value, named: "mdsmap/\(version)")
    }

    private func poolName(_ pool: Int64) -> String { osdMaps.committed.poolNames[pool] ?? "" }

    private func list(_ filesystems: [MDSMap]) -> String {
        if filesystems.isEmpty { return "No filesystems enabled\n" }
        return filesystems.map { map in
            let pools = map.dataPools.map { poolName($0) + " " }.joined()
            let metadata = poolName(map.metadataPool)
            return "name: \(map.fsName), metadata pool: \(metadata), data pools: [\(pools)]\n"
        }.joined()
    }

    private func dump(_ map: MDSMap, to formatter: inout CephFormatter) {
        formatter.string("name", map.fsName)
        formatter.string("metadata_pool", poolName(map.metadataPool))
        formatter.int("metadata_pool_id", map.metadataPool)
        formatter.array("data_pool_ids") { list in
            for pool in map.dataPools { list.int("data_pool_id", pool) }
        }
        formatter.array("data_pools") { list in
            for pool in map.dataPools { list.string("data_pool", poolName(pool)) }
        }
    }
}
