import CephCluster
import CephCommon
import CephEncoding
import StoreModel

/// The last quorum that a store has recorded.
struct RecordedQuorum {
    let members: Set<Int>
    /// The leader's rank; -1 if it is unknown.
    let leader: Int
    /// Whether the last election is in the cluster log. Otherwise all monitors count that `MON_DOWN` does not exclude.
    let isCertain: Bool

    init(in store: any KeyValueReader, _ map: MonMap, health: HealthCheckMap) throws {
        func ranks(_ list: Substring) -> Set<Int> {
            Set(list.split(separator: ",").map { map.rank(of: String($0)) ?? -1 })
        }
        if map.count > 1, let election = try Self.lastElection(in: store),
            !ranks(election.members).contains(-1)
        {
            members = ranks(election.members)
            leader = map.rank(of: election.leader) ?? -1
            isCertain = true
            return
        }
        let listed = health.checks["MON_DOWN"]?.summary.split(separator: " ").last.map(ranks)
        if let listed, !listed.contains(-1) {
            members = listed
        } else {
            members = Set(map.ranks.indices)
        }
        isCertain = map.count == 1
        let doesLowestRankLead = map.strategy == .classic || isCertain
        let lowestRank = members.min() ?? -1
        leader = doesLowestRankLead ? lowestRank : -1
    }

    private static func lastElection(in store: any KeyValueReader) throws -> (
        leader: String, members: Substring
    )? {
        var version = try store.version(.lastCommitted(StorePrefix.log)) ?? 0
        // An unreadable version may hide an election, so the search ends there.
        while version > 0, let value = try? store.value(of: StoreKey(StorePrefix.log, "\(version)")),
            let log = try? LogVersion.decode(from: value)
        {
            for entry in log.entries.reversed() where entry.name.type == .mon {
                let start = "\(entry.name) is new leader, mons "
                if entry.message.hasPrefix(start) {
                    return (entry.name.id, entry.message.dropFirst(start.count).prefix { $0 != " " })
                }
            }
            version -= 1
        }
        return nil
    }
}
