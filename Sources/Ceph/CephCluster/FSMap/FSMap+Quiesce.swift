import CephEncoding

extension FSMap {
    /// Assigns each file system's quiesce cluster (`ceph fs quiesce`): the daemons with an active rank, led by the one
    /// with the lowest rank (`assign_quiesce_db_leader`). Without it, MDS daemons refuse to quiesce.
    public mutating func assignQuiesceClusters() {
        for fscid in filesystems.keys {
            guard var map = filesystems[fscid]?.mdsMap else { continue }
            let active = map.info.values.filter { $0.state == .active && $0.rank != MDSInfo.none }
            let members = CephSet(active.map(\.globalID))
            let leader = active.min { $0.rank < $1.rank }?.globalID ?? 0
            guard map.quiesceLeader != leader || map.quiesceMembers != members else { continue }
            (map.quiesceLeader, map.quiesceMembers, map.epoch) = (leader, members, epoch)
            filesystems[fscid]?.mdsMap = map
        }
    }
}
