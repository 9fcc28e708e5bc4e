import CephEncoding
import Foundation
import NIOCore
import TestClusters
import TestSupport
import Testing

@testable import CephCommands
@testable import Monitor
@testable import MonitorServices

/// A sequence of valid and invalid commands that 18.2 and 20.2 have and 16.2 lacks. The expected replies are
/// those of ceph-mon 18.2.7 and 20.2.4 (Tests/Fixtures/commands/newer.jsonl).
@Suite struct RecordedNewerCommandTests {
    struct Answer: Decodable, Equatable, CustomStringConvertible {
        let code: Int32
        let status: String
        let output: String

        init(_ reply: CommandReply) {
            (code, status, output) = (reply.code, reply.status, String(buffer: reply.output))
        }

        init(from decoder: any Decoder) throws {
            var list = try decoder.unkeyedContainer()
            code = try list.decode(Int32.self)
            status = try list.decode(String.self)
            output = try list.decode(String.self)
        }

        /// The reply without the parts that vary between runs: keys, times, epochs and the rebalanced group.
        /// Clients treat a positive code as 0.
        var steady: [String] {
            [String(min(code, 0))]
                + [status, output].map { text in
                    text.replacing(/\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d[.:]\d{6}(\+0000|Z)?/, with: "TIME")
                        .replacing(/"time_added":"0.000000"/, with: #""time_added":"TIME""#)
                        .replacing(/(\be|epoch\W{0,3}|since |last_change )\d+/, with: "NUMBER")
                        .replacing(/"rebalance_ana_group": ?\d+/, with: "TURN")
                        .replacing(/A[gQ][\w+\/]{36,}=*/, with: "KEY")
                }
        }

        var description: String { "\(code) \(status) \(output)" }
    }

    struct Step: Decodable {
        let command: String
        let reef: Answer?
        let tentacle: Answer?
        /// The replies in which swift-ceph-mon deliberately differs, by release.
        let ours: [String: Answer]?
    }

    private static func steps() throws -> [Step] {
        let root = Repository.tests
        let file = root.appendingPathComponent("Fixtures/commands/newer.jsonl")
        return try String(contentsOf: file, encoding: .utf8).split(separator: "\n").map {
            try JSONDecoder().decode(Step.self, from: Data($0.utf8))
        }
    }

    @Test(arguments: [CephRelease.reef, .tentacle])
    func `commands that 16.2 lacks get the same replies as in their own releases`(_ release: CephRelease)
        throws
    {
        let world = try OSDCluster(osds: 3, release: release)
        let steps = try Self.steps()
        try #require(steps.count > 300)
        for (number, step) in steps.enumerated() {
            let reply = Answer(try world.monitor.ask(json: step.command))
            guard let expected = step.ours?["\(release)"] ?? (release == .reef ? step.reef : step.tentacle)
            else { continue }
            #expect(
                reply.steady == expected.steady,
                "\(number + 1): \(step.command)\nours: \(reply)\nCeph: \(expected)")
        }
        #expect(world.environment.failure == nil)
    }
}
