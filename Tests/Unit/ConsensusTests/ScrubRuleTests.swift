import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import NIOCore
import StoreModel
import Testing

@testable import Consensus

/// How a leader compares the stores of its quorum, and how a peon answers.
@Suite struct ScrubRuleTests {
    private let requests = ["scrub to 1", "scrub to 2"]

    /// A recovered member whose store has `test/key` and these keys. No lease times out during a test.
    private func recovered(
        _ name: String = "a", keys: [String] = [], options: [String: String] = [:], record: ScrubRecord? = nil
    ) throws -> ScriptedReplica {
        let replica = try ScriptedReplica(name, options: options.merging(["mon_lease": "1000"]) { $1 }) {
            for key in keys { $0.put("test", key, version: 1) }
            if let record { $0.append(record.transaction) }
        }
        replica.recover()
        return replica
    }

    /// Starts a scrub, and leaves the commit of its record open.
    private func start(_ replica: ScriptedReplica) throws {
        try #require(replica.member.scrub.start())
        replica.run()
        replica.takeSent()
    }

    /// The reply of an identical store to the latest request.
    private func result(of replica: ScriptedReplica) throws -> MMonScrub {
        let request = try replica.lastSent(MMonScrub.self)
        let part = try ScrubPart(
            after: request.key, count: request.keyCount, prefixes: ["test"], from: replica.memory.makeCursor()
        )
        return MMonScrub(op: .result, version: request.version, result: part.result, key: part.end)
    }

    private func answer(_ replica: ScriptedReplica, differing: Set<Int> = []) throws {
        let same = try result(of: replica)
        var other = same
        other.result.prefixCRC["test"] = 1
        for peon in [1, 2] { replica.receive(differing.contains(peon) ? other : same, from: peon) }
    }

    private func commitRecords(_ replica: ScriptedReplica) {
        for _ in 0..<2 { replica.replyFromPeons(.accept) }
        replica.takeSent()
    }

    // MARK: Scheduling

    @Test(
        arguments: [(true, [], true), (false, ["b"], true), (false, [], false)] as [(Bool, [String], Bool)])
    func `with no interval a new leader repeats only an unfinished or failed scrub`(
        isUnfinished: Bool, mismatches: [String], repeats: Bool
    ) throws {
        var record = ScrubRecord(in: MemoryStore())
        record.isUnfinished = isUnfinished
        record.mismatches = mismatches
        let replica = try recovered(options: ["mon_scrub_interval": "0"], record: record)
        replica.run(.milliseconds(9999))
        #expect(!replica.member.scrub.isRunning)
        replica.run(.milliseconds(1))
        #expect(replica.member.scrub.isRunning == repeats)
    }

    @Test func `with no interval a finished scrub has no successor`() throws {
        let replica = try recovered(options: ["mon_scrub_interval": "0"])
        try start(replica)
        try answer(replica)
        replica.run(.seconds(1))
        #expect(!replica.member.scrub.isRunning)
    }

    @Test func `neither a command nor the interval restarts a running scrub`() throws {
        let replica = try recovered(options: ["mon_scrub_interval": "2"])
        try start(replica)
        #expect(!replica.member.scrub.start())
        replica.run(.seconds(3))
        #expect(replica.takeSent() == [])
    }

    @Test func `an election ends a scrub with a log line`() throws {
        let replica = try recovered()
        try start(replica)
        replica.member.startElection()
        #expect(!replica.member.scrub.isRunning)
        #expect(replica.lines.contains("scrub interrupted; the next leader starts it again"))
    }

    // MARK: Parts

    @Test func `each part begins after the last key of the previous part`() throws {
        let replica = try recovered(keys: ["a", "b"], options: ["mon_scrub_max_keys": "2"])
        try start(replica)
        try answer(replica)
        #expect(replica.takeSent() == requests)
        #expect(try replica.lastSent(MMonScrub.self).key == Pair("test", "b"))
        try answer(replica)
        commitRecords(replica)
        #expect(replica.clusterLog.map { $0.hasPrefix("scrub ok on 0,1,2") } == [true, true])
        #expect(replica.member.scrub.record.finished == replica.now)
        #expect(!replica.member.scrub.record.isUnfinished)
    }

    @Test func `a part that would end at an empty key is extended by one key`() throws {
        let replica = try recovered(keys: ["", "a"], options: ["mon_scrub_max_keys": "1"])
        try start(replica)
        try answer(replica)
        #expect(try replica.lastSent(MMonScrub.self) == MMonScrub(version: 3, keyCount: 2))
        try answer(replica)
        #expect(
            try replica.lastSent(MMonScrub.self) == MMonScrub(version: 3, keyCount: 1, key: Pair("test", "a"))
        )
    }

    @Test func `a late reply for an earlier version or part is ignored`() throws {
        let replica = try recovered(keys: ["a"], options: ["mon_scrub_max_keys": "1"])
        try start(replica)
        let earlierPart = try result(of: replica)
        try answer(replica)
        replica.takeSent()
        var earlierVersion = try result(of: replica)
        earlierVersion.version -= 1
        for late in [earlierPart, earlierVersion] { replica.receive(late, from: 1, 2) }
        #expect(replica.takeSent() == [])
        for _ in 0..<2 { try answer(replica) }
        #expect(!replica.member.scrub.isRunning)
    }

    @Test func `no part is requested during a commit's write, and only once afterwards`() throws {
        let replica = try recovered()
        replica.propose("new")
        replica.writeTime = .milliseconds(10)
        try start(replica)
        replica.replyFromPeons(.accept)
        replica.run(.milliseconds(10))
        replica.member.scrub.versionCommitted()
        replica.writeTime = .milliseconds(15)
        replica.member.scrub.versionCommitted()
        replica.run(.milliseconds(15))
        #expect(replica.takeSent().filter { $0.hasPrefix("scrub") } == requests)
        #expect(try replica.lastSent(MMonScrub.self).version == 4)
    }

    @Test func `a slow read of the leader is neither repeated nor blamed on a peon`() throws {
        let replica = try recovered(options: ["mon_scrub_timeout": "6"])
        replica.readTime = .seconds(9)
        try start(replica)
        try answer(replica)
        replica.run(.seconds(9))
        #expect(replica.takeSent() == [])
        #expect(replica.clusterLog.map { $0.hasPrefix("scrub ok") } == [true])
    }

    @Test func `a scrub is given up exactly mon_scrub_timeout after its last part`() throws {
        let replica = try recovered(options: ["mon_scrub_timeout": "6", "mon_scrub_max_keys": "1"])
        try start(replica)
        replica.run(.seconds(3))
        try answer(replica)
        replica.run(.milliseconds(5999))
        #expect(replica.member.scrub.isRunning)
        replica.run(.milliseconds(1))
        #expect(replica.clusterLog.last?.hasSuffix("within mon_scrub_timeout, after key test/key") == true)
    }

    @Test func `a new scrub waits for a read from before the election`() throws {
        let replica = try recovered()
        replica.readTime = .seconds(1)
        try start(replica)
        replica.recover()
        replica.readTime = .zero
        try #require(replica.member.scrub.start())
        replica.run(.seconds(1))
        #expect(replica.takeSent().filter { $0.hasPrefix("scrub") } == [])
        replica.run(.seconds(4))
        #expect(replica.takeSent() == requests)
    }

    @Test func `a part counts and sums the keys of the scrubbed prefixes alone`() throws {
        let replica = try recovered(keys: ["a"])
        let cursor = replica.memory.makeCursor()
        let result = try ScrubPart(after: Pair("", ""), count: 0, prefixes: ["test"], from: cursor).result
        var sum = CRC32C.checksum(CephEncoder.encode(UInt64(1)), seed: 0)
        sum = CRC32C.checksum(ByteBuffer(string: "3"), seed: sum)
        #expect(result == ScrubResult(prefixCRC: ["test": sum], prefixKeys: ["test": 2]))
    }

    // MARK: Mismatches

    @Test func `a part on which a minority agrees does not prevent a repair`() {
        let (right, wrong) = (ScrubResult(prefixCRC: ["p": 1]), ScrubResult(prefixCRC: ["p": 2]))
        var tally = ScrubTally(majority: 2)
        tally.add([0: right])
        tally.add([0: right, 1: right, 2: wrong])
        #expect(tally.repairable(in: [0, 1, 2]) == [2])
    }

    @Test func `a mismatch that a second reading does not confirm is forgotten`() throws {
        let replica = try recovered()
        try start(replica)
        try answer(replica, differing: [2])
        #expect(replica.takeSent() == requests)
        try answer(replica)
        commitRecords(replica)
        #expect(replica.clusterLog.map { $0.hasPrefix("scrub ok") } == [true])
        #expect(replica.member.scrub.record.mismatches == [])
    }

    @Test func `a confirmed mismatch is logged and recorded, and its peon is told two seconds later`() throws
    {
        let replica = try recovered()
        try start(replica)
        let own = try result(of: replica).result
        var other = own
        other.prefixCRC["test"] = 1
        for _ in 0..<2 { try answer(replica, differing: [2]) }
        commitRecords(replica)
        #expect(replica.clusterLog == ["scrub mismatch", " mon.0 \(own)", " mon.2 \(other)"])
        #expect(replica.member.scrub.record.mismatches == ["c"])
        replica.run(.milliseconds(1999))
        #expect(replica.takeSent() == [])
        replica.run(.milliseconds(1))
        #expect(replica.takeSent() == ["result to 2"])
        #expect(!replica.member.isUnfitForClients)
    }

    @Test(arguments: [[], ["other"]] as [Set<String>])
    func `an outvoted leader repairs itself, unless its peers may scrub other prefixes`(unknown: Set<String>)
        throws
    {
        let replica = try recovered()
        replica.prefixesUnknownToPeers = unknown
        try start(replica)
        for _ in 0..<2 { try answer(replica, differing: [1, 2]) }
        replica.run(.seconds(2))
        #expect(replica.member.isUnfitForClients == unknown.isEmpty)
    }

    // MARK: The peon

    @Test func `a peon obeys only its leader`() throws {
        let replica = try recovered("b")
        for op in [MMonScrub.Op.scrub, .result] { replica.receive(MMonScrub(op: op, version: 3), from: 2) }
        #expect(replica.takeSent() == [])
        replica.receive(MMonScrub(op: .result, version: 3), from: 0)
        #expect(replica.member.isUnfitForClients)
    }

    @Test func `a peon answers once, at exactly the version of the latest request`() throws {
        let replica = try recovered("b")
        replica.receive(MMonScrub(version: 2), from: 0)
        replica.writeTime = .milliseconds(10)
        for version in [3, 4] as [UInt64] { replica.receive(MMonScrub(version: version), from: 0) }
        replica.receive(replica.message(.commit, committed: [4]), from: 0)
        replica.run(.milliseconds(10))
        #expect(replica.takeSent() == [])
        replica.run(.milliseconds(20))
        replica.member.scrub.versionCommitted()
        replica.run(.milliseconds(20))
        #expect(replica.takeSent() == ["result to 0"])
        let reply = try replica.lastSent(MMonScrub.self)
        #expect(reply.version == 4)
        #expect(reply.key == Pair("test", "key"))
    }

    @Test(arguments: [false, true])
    func `a peon reads one part at a time, and drops the result after an election`(isElected: Bool) throws {
        let replica = try recovered("b")
        replica.readTime = .seconds(1)
        replica.receive(MMonScrub(version: 3), from: 0, 0)
        if isElected { replica.recover() }
        replica.run(.seconds(2))
        #expect(replica.takeSent() == (isElected ? [] : ["result to 0"]))
    }

    @Test func `a member whose store cannot be scrubbed sends no result, and stays in the quorum`() throws {
        let replica = try recovered("b")
        replica.reader.isBroken = true
        replica.receive(MMonScrub(version: 3), from: 0)
        #expect(replica.failures.isEmpty)
        #expect(replica.member.isInQuorum)
        #expect(replica.clusterLog.last?.contains("cannot read its store for a scrub: bad block") == true)
        #expect(!replica.takeSent().contains("result to 0"))
    }
}
