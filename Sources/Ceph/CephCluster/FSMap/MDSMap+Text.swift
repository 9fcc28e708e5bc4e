import CephCommon
import CephEncoding

extension MDSMap: CephDumpable {
    public func dump(to formatter: inout CephFormatter) {
        let map = completed
        map.dumpSettings(to: &formatter)
        formatter.dump("compat", map.compat)
        formatter.int("max_mds", maxMDS)
        formatter.ints("in", each: "mds", ranks)
        formatter.object("up") { for (rank, gid) in up { $0.int("mds_\(rank)", gid) } }
        formatter.ints("failed", each: "mds", failed)
        formatter.ints("damaged", each: "mds", damaged)
        formatter.ints("stopped", each: "mds", stopped)
        formatter.object("info") { for (gid, one) in map.info { $0.dump("gid_\(gid)", one) } }
        formatter.ints("data_pools", each: "pool", dataPools)
        formatter.int("metadata_pool", metadataPool)
        formatter.bool("enabled", enabled)
        formatter.string("fs_name", fsName)
        formatter.string("balancer", balancer)
        formatter.since(.reef) { $0.string("bal_rank_mask", balancerRankMask) }
        formatter.int("standby_count_wanted", max(0, standbyCountWanted))
        formatter.since(.squid) {
            $0.int("qdb_leader", quiesceLeader)
            $0.ints("qdb_cluster", each: "member", quiesceMembers)
        }
    }

    private func dumpSettings(to formatter: inout CephFormatter) {
        formatter.int("epoch", epoch)
        formatter.int("flags", flags.rawValue)
        let states = flags.states(at: formatter.release)
        formatter.since(.quincy) {
            $0.object("flags_state") { for (name, isSet) in states { $0.bool(name, isSet) } }
        }
        formatter.int("ever_allowed_features", everAllowedFeatures)
        formatter.int("explicitly_allowed_features", explicitlyAllowedFeatures)
        formatter.stream("created", created)
        formatter.stream("modified", modified)
        formatter.int("tableserver", tableServer)
        formatter.int("root", root)
        formatter.int("session_timeout", sessionTimeout)
        formatter.int("session_autoclose", sessionAutoclose)
        formatter.dump("required_client_features", requiredClientFeatures)
        formatter.int("max_file_size", maxFileSize)
        formatter.since(.reef) { $0.int("max_xattr_size", Int64(bitPattern: maxXattrSize)) }
        formatter.int("last_failure", lastFailure)
        formatter.int("last_failure_osd_epoch", lastFailureOSDEpoch)
    }
}

extension MDSMap {
    /// The output of `ceph fs dump` in the given release.
    public func text(at release: CephRelease) -> String {
        let map = completed
        let isNew = release >= .reef
        let flagNames =
            release >= .quincy ? flags.states(at: release).filter(\.isSet).map { " " + $0.name }.joined() : ""
        var values: [(String, any CustomStringConvertible)?] = [
            ("fs_name", fsName), ("epoch", epoch),
            ("flags", String(flags.rawValue, radix: 16) + flagNames),
            ("created", created), ("modified", modified), ("tableserver", tableServer), ("root", root),
            ("session_timeout", sessionTimeout), ("session_autoclose", sessionAutoclose),
            ("max_file_size", maxFileSize), isNew ? ("max_xattr_size", maxXattrSize) : nil,
            ("required_client_features", requiredClientFeatures),
            ("last_failure", lastFailure), ("last_failure_osd_epoch", lastFailureOSDEpoch),
            ("compat", map.compat), ("max_mds", maxMDS), ("in", ranks.streamText), ("up", up.streamText),
            ("failed", failed.streamText), ("damaged", damaged.streamText),
            ("stopped", stopped.streamText),
            ("data_pools", dataPools.streamText), ("metadata_pool", metadataPool),
            ("inline_data", inlineDataEnabled ? "enabled" : "disabled"), ("balancer", balancer),
            isNew ? ("bal_rank_mask", balancerRankMask) : nil,
            ("standby_count_wanted", max(0, standbyCountWanted)),
        ]
        if release >= .squid {
            let members = quiesceMembers.streamText
            values.append(("qdb_cluster", "leader: \(quiesceLeader) members: \(members)"))
        }
        let lines =
            values.compactMap(\.self).map { "\($0.0)\t\($0.1)\n" } + map.infoByRank.map { "\($0)\n" }
        return lines.joined()
    }

    /// The daemons ordered by rank and incarnation. Incarnation 0 sorts last.
    private var infoByRank: [MDSInfo] {
        info.values.enumerated().sorted { left, right in
            let first = (
                left.element.rank, UInt32(bitPattern: left.element.incarnation) &- 1, left.offset
            )
            return first < (
                right.element.rank, UInt32(bitPattern: right.element.incarnation) &- 1, right.offset
            )
        }.map(\.element)
    }
}

extension MDSMap.Flags {
    /// The flags as newer releases list them, in their order.
    public var states: [(name: String, isSet: Bool)] {
        [
            ("joinable", !contains(.notJoinable)), ("allow_snaps", contains(.allowSnaps)),
            ("allow_multimds_snaps", contains(.allowMultiMDSSnaps)),
            ("allow_standby_replay", contains(.allowStandbyReplay)),
            ("refuse_client_session", contains(.refuseClientSession)),
            ("refuse_standby_for_another_fs", contains(.refuseStandbyForAnotherFS)),
            ("balance_automate", contains(.balanceAutomatically)),
        ]
    }

    /// The ``states`` that a release knows.
    package func states(at release: CephRelease) -> [(name: String, isSet: Bool)] {
        release >= .reef ? states : Array(states.prefix(4))
    }
}
