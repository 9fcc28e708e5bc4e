import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import ConsensusTypes
import NIOCore
import TestClusters
import Testing

@testable import CephCommands
@testable import MonitorServices

/// Long replies, and the history of requests.
@Suite struct ReplyRenderingTests {
    private let bench: ServiceBench
    private let cache = ReplyCache()

    init() throws {
        bench = try ServiceBench(.pacific)
        bench.environment.backgroundWork = []
    }

    private func query(_ epoch: Int64) throws -> String {
        let call = try bench.call("mgr dump", ["epoch": .int(epoch)])
        let writer: ReplyCache.Writer = { CommandReply(status: "\(epoch)") }
        return ServiceBench.step(try cache.reply(call, from: bench.services.managers) { writer })
    }

    /// Finishes the background work, and returns the statuses of the replies.
    private func render() -> [String] {
        for work in bench.environment.backgroundWork ?? [] { work()() }
        return bench.effects.compactMap {
            if case .commandReply(let reply, _) = $0 { reply.status } else { nil }
        }
    }

    private func tracker() -> OperationTracker {
        let options = MonitorOptions(["mon_op_history_slow_op_threshold": "10"])
        return OperationTracker(environment: bench.environment, limits: .init(options))
    }

    /// Tracks a request, which ends with this call.
    private func finish(on tracker: OperationTracker, after duration: Duration = .zero, size: Int = 0) {
        let request = Request(
            MessageEnvelope(MLog()), session: ServiceBench.session(),
            received: bench.environment.monotonicTime - duration)
        request.size = size
        tracker.begin(request)
    }

    private func json(_ body: (inout CephFormatter) -> Void) -> String {
        var formatter = CephFormatter(.json, release: .pacific)
        formatter.object("all") { body(&$0) }
        return formatter.text
    }

    @Test func `equal queries share one rendering`() throws {
        #expect(try [query(1), query(1)] == ["later", "later"])
        #expect(bench.environment.backgroundWork?.count == 1)
        #expect(render() == ["1", "1"])
        #expect(try query(1) == "reply")
    }

    @Test func `at most eight replies are rendered in the background`() throws {
        for epoch: Int64 in 1...8 { #expect(try query(epoch) == "later") }
        #expect(try [query(9), query(8)] == ["reply", "later"])
    }

    @Test func `a reply for an old version is sent, and does not displace the cached ones`() throws {
        #expect(try query(0) == "later")
        let old = try #require(bench.environment.backgroundWork?.first)
        try bench.commit(bench.services.managers)
        for epoch: Int64 in 1...8 {
            bench.environment.backgroundWork = []
            #expect(try query(epoch) == "later")
            _ = render()
        }
        bench.environment.backgroundWork = [old]
        #expect(render().last == "0")
        #expect(try query(1) == "reply")
    }

    @Test func `a document in XML has all of its parts`() {
        let parts: [DocumentPart] = [.small { $0.int("a", 1) }, .large { $0.int("b", 2) }]
        let write = parts.writer(named: "report", ReplyFormat(style: .xml, release: .pacific))
        #expect(String(buffer: write()) == "<report><a>1</a><b>2</b></report>")
    }

    @Test(arguments: [(9999, false), (10_000, true)])
    func `a request is slow from the threshold on`(_ milliseconds: Int, _ isSlow: Bool) {
        let tracker = tracker()
        finish(on: tracker, after: .milliseconds(milliseconds))
        #expect(json { tracker.dumpSlow(to: &$0) }.contains("description") == isSlow)
    }

    @Test func `no history is recorded after shutdown`() {
        let tracker = tracker()
        tracker.stop()
        finish(on: tracker)
        #expect(tracker.count == 0)
        #expect(json { tracker.dumpRecent(to: &$0) }.hasSuffix(#""ops":[]}"#))
    }

    @Test func `a large message keeps its description in the history`() {
        let tracker = tracker()
        finish(on: tracker, size: 1 << 20)
        #expect(
            json { tracker.dumpRecent(to: &$0) }.contains(#""description":"\#(MessageEnvelope(MLog()))""#))
    }
}
