import CephCluster
import CephCommands
import CephCommon
import CephEncoding
import ConsensusTypes

/// Read-only commands for MDS daemons (src/mon/MDSMonitor.cc, preprocess_command).
struct MDSReadCommands: MDSMapCommands {
    let service: MDSMapService

    static let commands: [Command<MDSMapService>] = [
        query("mds stat") { handler, call in
            let map = handler.visibleMap(call)
            return call.reply(plain: map.summary) { formatter in
                formatter.object("mds_stat") { handler.service.dump(map, to: &$0) }
            }
        },
        query("mds metadata") { try $0.metadata($1) },
        query("mds last-seen") { try $0.lastSeen($1) },
        query("mds count-metadata") { handler, call in
            try handler.counts(of: try call.arguments.string("property") ?? "", call)
        },
        query("mds versions") { handler, call in try handler.counts(of: "ceph_version", call)
        },
        query("mds ok-to-stop") { handler, call in
            let ids = try call.arguments.strings("ids")
            try handler.checkStopping(ids, in: handler.visibleMap(call))
            return CommandReply(status: "should be safe to stop [\(ids.joined(separator: ","))]")
        },
        query("mds compat show") { handler, call in call.reply(compat: handler.map.defaultCompat) },
    ]

    // MARK: Metadata

    private func counts(of property: String, _ call: CommandCall) throws -> CommandReply {
        try service.census().counts(of: property).reply(to: call, named: property)
    }

    private func metadata(_ call: CommandCall) throws -> CommandReply {
        let visible = visibleMap(call)
        let servers = try service.storedMetadata().servers
        if let who = try call.arguments.string("who") {
            return try metadata(of: who, in: visible, servers, call)
        }
        return call.formatted(.jsonPretty) { formatter in
            formatter.array("mds_metadata") { list in
                for info in visible.allInfo.values {
                    list.object("mds") {
                        $0.string("name", info.name)
                        // Like Ceph, look the MDS up by name, not by global id.
                        if let gid = try? visible.gid(meantBy: info.name) {
                            servers[gid]?.dump(to: &$0)
                        }
                    }
                }
            }
        }
    }

    private func metadata(
        of who: String, in visible: FSMap, _ servers: CephMap<UInt64, DaemonMetadata>, _ call: CommandCall
    ) throws -> CommandReply {
        func reply(_ metadata: DaemonMetadata) -> CommandReply {
            call.formatted(.jsonPretty) { $0.object("mds_metadata") { metadata.dump(to: &$0) } }
        }
        func failure(_ number: ErrorNumber, _ status: String) -> CommandError {
            var error = CommandError(number, status)
            error.output = reply(DaemonMetadata()).output
            return error
        }
        let gid: UInt64?
        do {
            gid = try visible.gid(meantBy: who)
        } catch {
            throw failure(.invalid, error.description)
        }
        guard let gid else { throw failure(.invalid, "") }
        guard let metadata = servers[gid] else { throw failure(.noEntry, "") }
        return reply(metadata)
    }

    /// Finds the newest stored map that contains an MDS. The MDS was last seen when the following map was made.
    /// The search ends at the first map that is older than `mon_fsmap_prune_threshold`.
    private func lastSeen(_ call: CommandCall) throws -> CommandReply {
        let name = try call.arguments.string("id") ?? ""
        var epoch = service.lastCommitted
        var gone: UTime?
        let threshold = context.options.duration(.mon_fsmap_prune_threshold)
        while epoch > 0, let value = try service.value(epoch) {
            let map = try CephDecoder.decode(FSMap.self, from: value, named: "mdsmap/\(epoch)")
                .visible(to: call.session)
            if let info = map.allInfo.values.first(where: { $0.name == name }) {
                let age = gone.map { "\(max(0, Int(environment.now.since($0).inSeconds)))s" } ?? "0s"
                return call.reply(plain: age) { formatter in
                    formatter.object("mds") {
                        $0.dump("info", info)
                        $0.string("last-seen", age)
                        $0.int("epoch", epoch)
                    }
                }
            }
            if environment.now.since(map.born) > threshold { break }
            gone = map.born
            epoch -= 1
        }
        throw CommandError(.noEntry, "mds \(name) not found in recent FSMaps")
    }

    // MARK: Stopping

    /// Checks that these MDS daemons can be stopped safely: each rank that they hold has a standby-replay daemon or a
    /// standby.
    private func checkStopping(_ ids: [String], in map: FSMap) throws {
        guard !ids.isEmpty else { throw CommandError(.invalid, "must specify mds id") }
        guard !map.isAnyDegraded else {
            throw CommandError(.busy, "one or more filesystems is currently degraded")
        }
        // An MDS that does not exist is ignored.
        let stopping = CephSet(ids.compactMap { (try? map.gid(meantBy: $0)).flatMap(\.self) })
        var (active, standby) = (CephSet<UInt64>(), CephSet<UInt64>())
        for gid in stopping {
            guard let fscid = map.roles[gid], fscid != MDSInfo.none else {
                standby.insert(gid)
                continue
            }
            guard let mdsMap = map.filesystems[fscid]?.mdsMap, let info = mdsMap.info[gid],
                info.state != .standbyReplay
            else { continue }
            let follower = mdsMap.standbyReplay(ofRank: info.rank)?.globalID
            if follower.map({ stopping.contains($0) }) ?? true { active.insert(gid) }
        }
        guard map.standbyDaemons.count - standby.count < active.count else { return }
        func list(_ gids: CephSet<UInt64>) -> String { gids.map(String.init).joined(separator: ",") }
        throw CommandError(
            .busy,
            "insufficent standby MDS daemons to stop active gids \(list(active))"
                + " and/or standby gids \(list(standby))")
    }
}

extension CommandCall {
    /// The reply that shows a compat set.
    func reply(compat: CompatSet) -> CommandReply {
        reply(plain: compat.description) { $0.dump("mds_compat", compat) }
    }
}
