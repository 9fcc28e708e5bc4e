import CephCluster
import CephEncoding
import CephMessages
import ConsensusTypes
import TestClusters
import Testing

@testable import CephCommands
@testable import MonitorServices

/// Which MDS gets a rank, and in which state.
@Suite struct RankAssignmentTests {
    private let cluster: FileSystemCluster

    init() throws {
        cluster = try FileSystemCluster(release: .tentacle)
        try run("fs new", ["metadata": "m", "data": "d"])
    }

    private var ranks: MDSMap { get throws { try #require(cluster.map.filesystem(named: "a")).mdsMap } }

    /// The compat set of an MDS from a later release.
    private static var newer: CompatSet {
        var compat = CompatSet.mdsDefault(at: .tentacle)
        compat.incompat.insert(CompatSet.Feature(40, "a later feature"))
        return compat
    }

    private func run(_ prefix: String, _ arguments: [String: CommandValue] = [:]) throws {
        let reply = try cluster.ask(prefix, arguments.merging(["fs_name": "a"]) { own, _ in own })
        try #require(reply.code == 0, "\(prefix): \(reply.status)")
    }

    private func set(_ name: String, _ value: String) throws {
        try run("fs set", ["var": .string(name), "val": .string(value), "yes_i_really_mean_it": .bool(true)])
    }

    private func send(_ state: MDSState, _ session: Session, fs: String = "", isNewer: Bool = false) throws {
        let compat = isNewer ? Self.newer : .mdsDefault(at: .tentacle)
        let known = cluster.map.info(ofGID: session.connection.rawValue)?.compat
        try cluster.beacon(session, state, fs: fs, compat: known ?? compat)
    }

    /// Boots an MDS, and waits for the next tick.
    @discardableResult
    private func boot(_ gid: UInt64, fs: String = "", isNewer: Bool = false) throws -> Session {
        let session = try cluster.server(gid)
        try send(.boot, session, fs: fs, isNewer: isNewer)
        try cluster.environment.advance(by: .seconds(4))
        return session
    }

    private func startTwoRanks() throws -> Session {
        try set("max_mds", "2")
        try send(.active, try boot(11))
        let second = try boot(12)
        try send(.active, second)
        try #require(try ranks.up.count == 2)
        return second
    }

    /// Stops rank 1, and gives it to a new MDS.
    private func restartSecondRank() throws -> Session {
        let second = try startTwoRanks()
        try set("max_mds", "1")
        try send(.stopped, second)
        try set("max_mds", "2")
        let third = try boot(13)
        try #require(try ranks.info(ofRank: 1)?.state == .starting)
        return third
    }

    @Test func `an MDS without incompat feature 63 gets no rank until the feature is removed`() throws {
        try run("fs compat", ["subop": "add_incompat", "feature": .int(63), "feature_str": "last"])
        try boot(11)
        #expect(try ranks.compat.incompat.mask >> 63 == 1)
        #expect(try ranks.up.isEmpty)
        try run("fs compat", ["subop": "rm_incompat", "feature": .int(63)])
        try cluster.environment.advance(by: .seconds(5))
        #expect(try ranks.up.count == 1)
    }

    @Test func `after fs fail, a file system with two ranks takes newer daemons`() throws {
        _ = try startTwoRanks()
        try run("fs fail", ["yes_i_really_mean_it": .bool(true)])
        for gid: UInt64 in [21, 22] { try boot(gid, isNewer: true) }
        try set("joinable", "true")
        try cluster.environment.advance(by: .seconds(5))
        #expect(try ranks.up.values.sorted() == [21, 22])
    }

    @Test func `a newer daemon does not become the second rank beside an older one`() throws {
        try send(.active, try boot(11))
        try boot(21, isNewer: true)
        try set("max_mds", "2")
        try cluster.environment.advance(by: .seconds(5))
        #expect(try ranks.up.values == [11] && cluster.environment.failure == nil)
    }

    @Test func `a rank whose daemon dies while starting it is stopped again`() throws {
        _ = try restartSecondRank()
        try run("mds fail", ["role_or_gid": "s13"])
        #expect(try ranks.stopped == [1] && ranks.ranks == [0] && ranks.failed.isEmpty)
        try boot(14)
        #expect(try ranks.info(ofRank: 1)?.state == .starting)
    }

    @Test func `a rank that was damaged while starting can be repaired`() throws {
        try send(.damaged, try restartSecondRank())
        try run("mds repaired", ["role": "a:1"])
        try boot(14)
        #expect(try ranks.info(ofRank: 1)?.state == .replay && ranks.stopped.isEmpty)
        #expect(cluster.environment.failure == nil)
    }

    @Test func `a stopping daemon can report its rank as damaged`() throws {
        let second = try startTwoRanks()
        try set("max_mds", "1")
        try #require(try ranks.info(ofRank: 1)?.state == .stopping)
        try send(.damaged, second)
        #expect(try ranks.damaged == [1])
    }

    @Test func `an active daemon cannot stop its rank by itself`() throws {
        try send(.stopped, try startTwoRanks())
        #expect(try ranks.failed == [1] && ranks.stopped.isEmpty)
    }

    @Test func `a daemon that shuts down gets its last beacon acknowledged`() throws {
        let session = try boot(11)
        try send(.doesNotExist, session)
        #expect(cluster.last(MMDSBeacon.self, to: session)?.state == .doesNotExist)
        #expect(cluster.map.roles.isEmpty)
    }

    @Test func `refuse_standby_for_another_fs keeps the standbys of other file systems out`() throws {
        try set("refuse_standby_for_another_fs", "true")
        try run("fs new", ["fs_name": "b", "metadata": "r", "data": "d2"])
        for gid: UInt64 in [11, 12] { try boot(gid, fs: "b") }
        #expect(try ranks.up.isEmpty && cluster.map.standbyDaemons.count == 1)
        try set("refuse_standby_for_another_fs", "false")
        try cluster.environment.advance(by: .seconds(5))
        #expect(try ranks.up.count == 1)
    }
}
