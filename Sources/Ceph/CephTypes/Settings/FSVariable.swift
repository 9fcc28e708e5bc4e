import CephCluster
import CephEncoding

/// A setting of a file system. `fs set`, `history`, `blame` and `undelete` share these declarations.
package struct FSVariable: Sendable {
    package let name: String
    /// The first release whose `fs set` knows the name.
    package let since: CephRelease
    /// Reads the value, in the syntax of `fs set`.
    package let value: @Sendable (MDSMap) -> String

    private init(
        _ name: String, since: CephRelease = .unknown, _ value: @escaping @Sendable (MDSMap) -> String
    ) {
        (self.name, self.since, self.value) = (name, since, value)
    }

    private init(_ name: String, since: CephRelease = .unknown, flag: MDSMap.Flags) {
        self.init(name, since: since) { "\($0.flags.contains(flag))" }
    }

    /// All variables, in an order in which they can be applied: `max_mds` also sets `joinable`.
    package static let all: [FSVariable] = [
        FSVariable("max_mds") { "\($0.maxMDS)" },
        FSVariable("max_file_size") { "\($0.maxFileSize)" },
        FSVariable("allow_new_snaps", flag: .allowSnaps),
        FSVariable("allow_standby_replay", flag: .allowStandbyReplay),
        FSVariable("standby_count_wanted") { "\(max(0, $0.standbyCountWanted))" },
        FSVariable("session_timeout") { "\($0.sessionTimeout)" },
        FSVariable("session_autoclose") { "\($0.sessionAutoclose)" },
        FSVariable("inline_data") { "\($0.inlineDataEnabled)" },
        FSVariable("max_xattr_size", since: .reef) { "\($0.maxXattrSize)" },
        FSVariable("balancer") { $0.balancer },
        FSVariable("bal_rank_mask", since: .reef) { $0.balancerRankMask },
        FSVariable("refuse_client_session", since: .reef, flag: .refuseClientSession),
        FSVariable("refuse_standby_for_another_fs", since: .reef, flag: .refuseStandbyForAnotherFS),
        FSVariable("balance_automate", since: .reef, flag: .balanceAutomatically),
        FSVariable("joinable") { "\(!$0.flags.contains(.notJoinable))" },
    ]
}

extension MDSMap {
    package var settings: [(name: String, value: String)] { FSVariable.all.map { ($0.name, $0.value(self)) } }
}
