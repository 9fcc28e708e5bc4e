import CephCluster
import CephEncoding
import Monitor

/// The risks for the clients of file systems that exist before and after a plan.
struct FilesystemRisks {
    let before: SandboxState
    let after: SandboxState
    /// The MDS daemons on failed hosts, which the FSMap still has.
    let stopped: Set<String>

    var all: [PlanRisk] {
        [
            risk(.outage, "FS_CLOSED", "closed to some or all clients") {
                Self.isClosed($1.mdsMap, since: $0.mdsMap)
            },
            risk(.outage, "FS_CLOSED", "closed to some clients") {
                Self.requiresMore($1.mdsMap, than: $0.mdsMap)
            }?.only(if: "a client lacks a required feature"),
            risk(.outage, "FS_RANK_DOWN", "with a rank that no MDS takes over") {
                losesRank($0, $1) && !canFailOver($1)
            },
            risk(.degraded, "MDS_FAILOVER", "paused until a standby MDS has taken over") {
                losesRank($0, $1) && canFailOver($1)
            },
            risk(.outage, "FS_DATA_POOL_REMOVED", "without a data pool that file layouts may name") {
                !$0.mdsMap.dataPools.allSatisfy($1.mdsMap.isDataPool)
            },
            risk(.outage, "FS_RENAMED", "renamed, while clients and capabilities keep the old name") {
                $0.mdsMap.fsName != $1.mdsMap.fsName
            },
            risk(.outage, "FS_DEFAULT_CHANGED", "no longer mounted by clients that name no file system") {
                old, _ in
                old.fscid == before.fsMap.legacyClientFSCID && old.fscid != after.fsMap.legacyClientFSCID
            },
            risk(.outage, "FS_LIMIT_LOWERED", "with a lower limit on files, xattrs or snapshots") {
                $1.mdsMap.maxFileSize < $0.mdsMap.maxFileSize
                    || $1.mdsMap.maxXattrSize < $0.mdsMap.maxXattrSize
                    || $0.mdsMap.flags.subtracting($1.mdsMap.flags).contains(.allowSnaps)
            },
            risk(.degraded, "FS_NOT_JOINABLE", "in which no standby may take over") {
                $1.mdsMap.flags.subtracting($0.mdsMap.flags).contains(.notJoinable)
            },
            risk(.degraded, "FS_MIRROR_STOPPED", "no longer mirrored to a peer") { old, new in
                old.mirrorInfo.peers.contains { new.mirrorInfo.peers[$0.key] == nil }
            },
        ].compactMap(\.self)
    }

    private func risk(
        _ severity: Severity, _ code: String, _ fate: String,
        if applies: (_ old: Filesystem, _ new: Filesystem) -> Bool
    ) -> PlanRisk? {
        let affected = after.fsMap.filesystems.filter { id, new in
            before.fsMap.filesystems[id].map { applies($0, new) } ?? false
        }
        return PlanRisk(severity, code, affected.values.map(\.mdsMap.fsName), "file system", fate)
    }

    private static func requiresMore(_ new: MDSMap, than old: MDSMap) -> Bool {
        FSFeatures.names(at: .newest).indices.contains {
            new.requiredClientFeatures.contains($0) && !old.requiredClientFeatures.contains($0)
        }
    }

    private static func isClosed(_ new: MDSMap, since old: MDSMap) -> Bool {
        new.flags.subtracting(old.flags).contains(.refuseClientSession)
            || new.maxMDS == 0 && old.maxMDS > 0
    }

    private func losesRank(_ old: Filesystem, _ new: Filesystem) -> Bool {
        old.mdsMap.up.contains { new.mdsMap.up[$0.key] != $0.value } || !stoppedRanks(new.mdsMap).isEmpty
    }

    private func stoppedRanks(_ map: MDSMap) -> [Int32] {
        map.up.filter { map.info[$0.value].map { stopped.contains($0.name) } ?? false }.keys
    }

    private func canFailOver(_ filesystem: Filesystem) -> Bool {
        let map = filesystem.mdsMap
        let standbys = after.fsMap.standbyDaemons.values.count {
            !stopped.contains($0.name) && !$0.isLaggy && !$0.isFrozen
                && [-1, filesystem.fscid].contains($0.joinFSCID)
        }
        let vacancies = after.fsMap.filesystems.values.map(\.mdsMap).reduce(0) { sum, map in
            sum
                + (Array(map.failed) + stoppedRanks(map)).count { rank in
                    !map.info.contains {
                        $0.value.state == .standbyReplay && $0.value.rank == rank
                            && !stopped.contains($0.value.name)
                    }
                }
        }
        return map.damaged.isEmpty && map.flags.isDisjoint(with: [.notJoinable, .refuseClientSession])
            && standbys >= vacancies
    }
}
