import CephEncoding
import CephTypes
import Foundation
import MonitorHarness
import MonitorStore
import NIOCore
import TestClusters
import TestSupport
import Testing

@testable import CephCommands
@testable import Monitor
@testable import MonitorServices

/// Offline replies from a store must equal those of the monitor that wrote it, except as listed in
/// `differing-fields.txt` and `differing-answers.txt`.
@Suite struct OfflineAnswersTests {
    /// A monitor whose replies to all commands were recorded before it was stopped.
    struct Recording: Sendable {
        /// The last commit before a reply, and the approximate time of the reply, to which ages are relative.
        struct Moment: Sendable {
            let version: UInt64
            let seconds: UInt32
        }

        let name: String
        /// The moment of the first health replies. The manager timed out soon after them.
        let first: Moment
        let later: Moment
        let count: Int

        func isFirst(_ command: String) -> Bool { ["status", "health", "health detail"].contains(command) }
    }

    private static let recordings = [
        Recording(
            name: "pacific-rich", first: .init(version: 389, seconds: 1_795_247_245),
            later: .init(version: 389, seconds: 1_795_247_245), count: 116),
        Recording(
            name: "reef-rich", first: .init(version: 312, seconds: 1_797_495_365),
            later: .init(version: 344, seconds: 1_797_495_370), count: 126),
        Recording(
            name: "tentacle-rich", first: .init(version: 362, seconds: 1_797_495_390),
            later: .init(version: 405, seconds: 1_797_495_397), count: 131),
    ]

    private func monitor(_ cluster: RecordedCluster, at moment: Recording.Moment) throws -> Monitor {
        let snapshot = try SnapshotStore(path: try MonitorDirectory(path: cluster.store).database)
        let (past, unknown) = try PastStore.make(from: snapshot, at: moment.version)
        #expect(unknown.isEmpty)
        return try Monitor.offline(store: past, name: nil, now: UTime(seconds: moment.seconds))
    }

    /// The reply as `ceph` prints it; nil for an unknown command.
    private func ask(_ command: String, asJSON: Bool, of monitor: Monitor) throws -> String? {
        let words = command.split(separator: " ").map(String.init)
        guard var arguments = try? monitor.commands.match(words) else { return nil }
        if asJSON { arguments["format"] = .string("json") }
        let reply = try #require(monitor.answer(arguments), "\(command)")
        #expect(reply.code == 0, "\(command): \(reply.status)")
        let output = String(cephBytes: reply.output.byteArray)
        return asJSON && !output.isEmpty ? "\n" + output : output
    }

    /// `STORE ANSWER` of each line in `differing-answers.txt`.
    private func differingAnswers() throws -> Set<String> {
        let text = String(decoding: try Fixtures.data("stores/differing-answers.txt"), as: UTF8.self)
        return Set(
            text.split(separator: "\n").filter { !$0.hasPrefix("#") }.map { line in
                line.split(separator: " ", omittingEmptySubsequences: true).prefix(2).joined(separator: " ")
            })
    }

    @Test func `every reply equals the running monitor's, except for the listed differences`() throws {
        let differing = try DifferingFields()
        var seen: Set<DifferingFields.Field> = []
        var different: Set<String> = []
        for recording in Self.recordings {
            let cluster = try RecordedCluster(recording.name)
            let first = try monitor(cluster, at: recording.first)
            let later = try monitor(cluster, at: recording.later)
            var count = 0
            for command in cluster.commands {
                let monitor = recording.isFirst(command) ? first : later
                for asJSON in [true, false] {
                    guard let wanted = cluster.answer(command, asJSON: asJSON) else { continue }
                    count += 1
                    let got = try ask(command, asJSON: asJSON, of: monitor) ?? "no such command"
                    let (cutWanted, found) = differing.cut(from: wanted, of: command)
                    if differing.cut(from: got, of: command).text != cutWanted {
                        let file = command.replacingOccurrences(of: " ", with: "-")
                        different.insert("\(recording.name) \(file).\(asJSON ? "json" : "txt")")
                    } else if got != wanted {
                        seen.formUnion(found)
                    }
                }
            }
            #expect(count == recording.count, "\(recording.name)")
        }
        // The lists must not contain replies or fields that no longer differ.
        let listed = try differingAnswers()
        #expect(different.subtracting(listed).sorted() == [])
        #expect(listed.subtracting(different).sorted() == [])
        #expect(seen == Set(differing.fields))
    }

    @Test func `a store of 21.2 gives the recorded maps, and every value re-encodes to the same bytes`()
        throws
    {
        let cluster = try RecordedCluster("umbrella-rich")
        let snapshot = try SnapshotStore(path: try MonitorDirectory(path: cluster.store).database)
        let last = try #require(try snapshot.version("paxos", "last_committed"))
        let monitor = try monitor(cluster, at: .init(version: last, seconds: 1_799_430_000))
        for command in cluster.commands {
            let reply = try ask(command, asJSON: true, of: monitor)
            #expect(
                reply?.split(separator: "\n") == cluster.answer(command, asJSON: true)?.split(separator: "\n")
            )
        }
        var count = 0
        try snapshot.forEach { prefix, key, bytes in
            let (prefix, key, value) = (
                String(cephBytes: prefix), String(cephBytes: key), ByteBuffer(bytes: bytes)
            )
            let isTransaction = prefix == "paxos" && UInt64(key) != nil
            let record: (any CephRecord)? =
                try isTransaction
                ? StoreTransaction.decode(from: value) : StoredValues.decode(value, prefix: prefix, key: key)
            count += 1
            #expect(record?.encoded(level: .umbrella) == value, "\(prefix)/\(key)")
            return true
        }
        #expect(count == 758)
    }

    @Test(arguments: [
        ("reef-rich", CephRelease.reef), ("tentacle-rich", .tentacle), ("umbrella-rich", .umbrella),
    ])
    func `a monitor on a store of a later release keeps writing that release's encodings`(
        name: String, release: CephRelease
    ) throws {
        let cluster = try RecordedCluster(name)
        let snapshot = try SnapshotStore(path: try MonitorDirectory(path: cluster.store).database)
        let last = try #require(try snapshot.version("paxos", "last_committed"))
        let store = try PastStore.make(from: snapshot, at: last).store
        let environment = TestEnvironment(store)
        let before = Set(try store.keys(of: "logm"))
        let monitor = try TestEnvironment.start(environment)
        #expect(monitor.isLeader && monitor.release == release)
        #expect(monitor.version.release == release)
        for (prefix, arguments) in [
            ("log", ["logtext": CommandValue.strings(["hello"])]),
            ("osd set", ["key": .string("noup")]), ("auth get-or-create", ["entity": .string("client.new")]),
        ] { #expect(try monitor.ask(prefix, arguments).code == 0, "\(prefix)") }
        let new = Set(try store.keys(of: "logm")).subtracting(before)
        #expect(new.contains { $0.hasPrefix("cluster/") })
        let version = try #require(try store.version("logm", "last_committed"))
        let lines = try #require(store.value(of: StoreKey("logm", String(version))))
        #expect(lines.getInteger(at: lines.readerIndex, as: UInt8.self) == 2)
        // Each record that a service wrote must have this release's encoding.
        for service in monitor.services.all where service.keepsVersions {
            let key = StoreKey(service.name, String(service.lastCommitted))
            // The encoding of OSD maps follows the OSDs' release instead.
            guard service.name != "osdmap", let value = store.value(of: key) else { continue }
            let record = try StoredValues.decode(value, prefix: key.prefix, key: key.key)
            #expect(record?.encoded(level: release) == value, "\(key)")
        }
        monitor.shutDown()
        #expect(try TestEnvironment.start(environment).isLeader)
    }

    @Test(arguments: [nil, 0, 2])
    func `a store reports the quorum that it has recorded`(isolated: Int?) throws {
        let quorum = try SteppedQuorum(settings: [:])
        quorum.isolated = isolated
        try quorum.advance(seconds: 20)
        let offline = try Monitor.offline(
            store: quorum.environments[1].store, name: nil, now: quorum.environments[1].now)
        #expect(offline.quorum == quorum.monitors[1].quorum && offline.leader == quorum.monitors[1].leader)
        #expect(offline.quorumNames == quorum.monitors[1].quorumNames)
        #expect(
            try ask("mon stat", asJSON: false, of: offline)?.hasSuffix(
                quorum.monitors[1].quorumNames.joined(separator: ",") + "\n") == true)
    }

    @Test func `the list of differing fields hides nothing but these fields`() throws {
        let differing = try DifferingFields()
        let json = #"{"epoch":3,"quorum_age":12,"a":[{"quorum_age":3}],"quorum":[0]}"#
        #expect(differing.cut(from: json, of: "status").text == #"{"epoch":3,"a":[{}],"quorum":[0]}"#)
        #expect(differing.cut(from: json, of: "health").text == json)
        let report = "{\n    \"osd_epochs\": [\n        {\n            \"id\": 0\n        }\n    ]\n}"
        #expect(differing.cut(from: report, of: "report").text == "{\n    \n}")
        let text = "mon: 1 daemons, quorum a (age 42m)\nmgr: no daemons active (since 29m)"
        #expect(
            differing.cut(from: text, of: "status").text
                == "mon: 1 daemons, quorum a\nmgr: no daemons active (since 29m)")
    }
}
