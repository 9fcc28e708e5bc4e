import CephCommands
import CephEncoding
import ClusterArchive
import Consensus
import Foundation
import Messenger
import Monitor
import MonitorStore
import NIOCore
import SeededRandom
import TestSupport
import Testing

/// `monctl follow` with Ceph's monitors.
@Suite(.tier(.ceph), .enabled(if: CephMonitor.isInstalled, "Ceph's programs are not installed"), .serialized)
struct FollowTests {

    /// This host's Ceph, or in long runs the newer ones that are named.
    private static var roots: [CephRoot?] {
        Tier.current == .all && !CephRoot.all.isEmpty ? CephRoot.all : [nil]
    }

    private func cluster(_ names: [String], of root: CephRoot?) throws -> OwnCluster {
        try OwnCluster(
            names, originals: Set(names), root: root, engine: root == nil ? "leveldb" : "rocksdb",
            options: "mon_lease = 2\nmon_election_timeout = 2")
    }

    /// Waits until an archive has what the cluster has committed so far.
    private func wait(for follower: FollowingProcess, toReach version: UInt64) throws {
        try waitUntil("the archive has version \(version): \(follower.messages)") {
            (try? Archive(path: follower.archive).lastCommit?.version) ?? 0 >= version
        }
    }

    private func committed(_ store: String) throws -> UInt64 {
        try SnapshotStore(path: "\(store)/store.db").version("paxos", "last_committed") ?? 0
    }

    @Test(arguments: roots)
    func `No commit is lost when the follower and monitors are killed`(root: CephRoot?)
        async throws
    {
        let names = ["a", "b", "c"]
        let cluster = try cluster(names, of: root)
        try cluster.waitForQuorum()
        let follower = try FollowingProcess(cluster)
        var random = SeededRandom(seed: 1)
        let seconds = Tier.count(8, long: 600)
        let end = Date().addingTimeInterval(Double(seconds))
        func pass(upTo most: Int) async throws {
            try await Task.sleep(for: .milliseconds(Int.random(in: 0...most, using: &random)))
        }
        var checksums: [UInt64: UInt32] = [:]
        var timeout = Timeout(60)
        // The archive has single commits from its first copy on.
        try wait(for: follower, toReach: 1)
        let copied = try #require(try Archive(path: follower.archive).lastCommit?.version)
        // Monitors keep 500 commits. Long runs write slowly, so that these cover the follower's downtime.
        let pause = Duration.milliseconds(seconds > 60 ? 1000 : 20)
        _ = try await ClusterWriters(3, on: cluster, pause: pause).write {
            // A busy host makes few commits in this time.
            while Date() < end || (checksums[copied + 40] == nil && !timeout.isOver()) {
                try await pass(upTo: seconds > 60 ? 30000 : 1500)
                follower.kill()
                let victim = Int.random(in: 0..<6, using: &random)
                if victim < 3 { cluster.kill(names[victim]) }
                try await pass(upTo: 1500)
                try follower.start()
                if victim < 3 { try cluster.start(names[victim]) }
                try note(cluster.dataDirectory("b"), in: &checksums)
            }
        }
        try cluster.waitForQuorum()
        try wait(for: follower, toReach: committed(cluster.dataDirectory("a")))
        let commits = try Archive(path: follower.archive).commits()
        let first = try #require(commits.first?.version)
        #expect(commits.map(\.version) == Array(first..<(first + UInt64(commits.count))))
        for name in names { try note(cluster.dataDirectory(name), in: &checksums) }
        var compared = 0
        for commit in commits {
            guard let checksum = checksums[commit.version] else { continue }
            #expect(checksum == commit.checksum, "Paxos version \(commit.version)")
            compared += 1
        }
        #expect(compared > 20)
        #expect(!follower.messages.contains("missing"), "\(follower.messages)")
    }

    /// The checksums of the committed Paxos values that a store still has.
    private func note(_ store: String, in checksums: inout [UInt64: UInt32]) throws {
        let reader = try SnapshotStore(path: "\(store)/store.db")
        let last = try reader.version("paxos", "last_committed") ?? 0
        for version in try reader.keys(of: "paxos").compactMap({ UInt64($0) }) where version <= last {
            guard checksums[version] == nil, let value = try reader.value(of: StoreKey("paxos", "\(version)"))
            else { continue }
            checksums[version] = CRC32C.checksum(value, seed: 0)
        }
    }

    /// Queries for the state that `change` modifies.
    private static let questions = [
        "osd dump", "osd tree", "osd crush dump", "osd pool ls", "osd erasure-code-profile ls", "auth ls",
        "config dump",
        "config-key ls", "config log", "osd crush rule ls", "osd blocklist ls", "fs dump",
    ]

    private static func change(_ number: Int) -> String {
        switch number % 8 {
        case 0: #"{"prefix":"osd pool create","pool":"p\#(number)","pg_num":8}"#
        case 1: #"{"prefix":"auth get-or-create","entity":"client.u\#(number)","caps":["mon","allow r"]}"#
        case 2: #"{"prefix":"config set","who":"osd","name":"debug_ms","value":"\#(number % 99)"}"#
        case 3: #"{"prefix":"config-key set","key":"k\#(number)","val":"v"}"#
        case 4: #"{"prefix":"osd crush add-bucket","name":"h\#(number)","type":"host"}"#
        case 5: #"{"prefix":"osd set","key":"\#(number % 16 == 5 ? "noout" : "noup")"}"#
        case 6: #"{"prefix":"osd erasure-code-profile set","name":"e\#(number)","profile":["k=2","m=1"]}"#
        default: #"{"prefix":"auth rm","entity":"client.u\#(number - 6)"}"#
        }
    }

    @Test(arguments: roots)
    func `The archive gives the replies that the monitor gave at each time`(root: CephRoot?) async throws {
        let cluster = try cluster(["a"], of: root)
        let follower = try FollowingProcess(cluster)
        try wait(for: follower, toReach: 1)
        let client = try ClusterWriters.client(of: cluster)
        try await client.connect()
        var random = SeededRandom(seed: 2)
        var asked: [(time: Date, question: String, answer: String)] = []
        let count = Tier.count(60, long: 1000)
        var changes = 0
        while asked.count < count {
            for _ in 0..<Int.random(in: 1...3, using: &random) {
                let reply = try await client.command(Self.change(changes))
                #expect(reply.code == 0, "\(Self.change(changes)): \(reply.status)")
                changes += 1
            }
            // A commit without a timestamp is dated when it reaches the follower.
            try wait(for: follower, toReach: committed(cluster.dataDirectory()))
            for _ in 0..<min(count - asked.count, max(12, count / 100)) {
                let question = Self.questions.randomElement(using: &random) ?? "osd dump"
                let reply = try await client.command(#"{"prefix":"\#(question)","format":"json"}"#)
                asked.append((Date(), question, String(buffer: reply.output)))
            }
        }
        await client.shutdown()
        func moment(_ time: Date) -> UTime {
            let seconds = time.timeIntervalSince1970
            return UTime(
                seconds: UInt32(seconds), nanoseconds: UInt32((seconds - seconds.rounded(.down)) * 1e9))
        }
        let archive = try Archive(path: follower.archive)
        let commits = try archive.commits()
        let byVersion = Dictionary(grouping: asked) { asked in
            commits.last { $0.time <= moment(asked.time) }?.version
        }
        for (version, asked) in byVersion {
            let first = moment(asked[0].time)
            let state = try archive.state(at: first)
            #expect(version == nil || state.mark.version == version)
            // If the first and the last query see one state, so do the queries between them.
            let last = try archive.state(at: moment(asked[asked.count - 1].time))
            #expect(last.mark.version == state.mark.version)
            let monitor = try Monitor.offline(store: state.store, name: "a", now: first)
            for (time, question, answer) in asked {
                var arguments = try monitor.commands.match(question.split(separator: " ").map(String.init))
                arguments["format"] = .string("json")
                let told = monitor.answer(arguments).map { String(buffer: $0.output) }
                #expect(
                    told?.trimmingCharacters(in: .whitespacesAndNewlines)
                        == answer.trimmingCharacters(in: .whitespacesAndNewlines), "\(question) at \(time)")
            }
        }
    }
}
