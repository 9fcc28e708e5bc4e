import Testing

@testable import StoreHistory

struct CommandMergerTests {
    private static let json = #"{"prefix": "osd set", "key": "noout"}"#
    private static let received = "from='client.? 10.0.0.5:0/1' entity='client.a' cmd=[\(json)]: dispatch"
    private static let forwarded = "from='client.41 ' entity='client.a' cmd=\(json) : dispatch"
    private static let finished = "from='client.41 ' entity='client.a' cmd='[\(json)]': finished"
    private static let line = "client.a (client.? 10.0.0.5:0/1): ceph osd set noout"

    private func merged(_ messages: [String], secondsApart: UInt32 = 1) -> [String] {
        var merger = CommandMerger()
        var lines: [String] = []
        for (index, message) in messages.enumerated() {
            let event = HistoryEvent(
                time: HistoryStore.time(UInt32(index) * secondsApart), service: "logm", version: 1,
                changes: ["[INF] audit \(message)"])
            merger.add(event) { lines += $0.changes }
        }
        merger.finish { lines += $0.changes }
        return lines
    }

    @Test(arguments: [[received, forwarded, finished], [forwarded, finished, received]])
    func `The three lines of a forwarded command become one, with the client's address`(lines: [String]) {
        #expect(merged(lines) == [Self.line])
    }

    @Test(arguments: [[0, 0, 1], [0, 1, 0]])
    func `A command that swift-ceph-mon has forwarded is one line`(order: [Int]) {
        let finished = Self.finished.replacing("client.41 ", with: "client.? 10.0.0.5:0/1")
        #expect(merged(order.map { [Self.received, finished][$0] }, secondsApart: 0) == [Self.line])
    }

    @Test func `A repeated command has a line for each run, and only the finished run counts as such`() {
        let lines = merged([Self.received, Self.forwarded, Self.received, Self.forwarded, Self.finished])
        #expect(lines == ["\(Self.line) (not logged as finished)", Self.line])
    }

    @Test func `A refused command keeps the reason`() {
        let denied = Self.received.replacing("dispatch", with: " access denied")
        #expect(merged([denied]) == ["\(Self.line) (access denied)"])
    }

    @Test func `Lines that are an hour apart belong to different commands`() {
        #expect(merged([Self.received, Self.finished], secondsApart: 3600).count == 2)
    }

    @Test func `An archived event keeps its Paxos version`() {
        var event = HistoryEvent(time: nil, isEstimated: true, service: "auth", version: 3, changes: ["x"])
        event.paxosVersion = 41
        #expect(HistoryEvent(line: event.line) == event)
        #expect(HistoryEvent(line: "\t~\tauth\t3\tx")?.isEstimated == true)
    }
}
