import CephEncoding
import CephMessages
import MonitorStore
import Testing

@testable import Consensus
@testable import Monitor
@testable import MonitorServices

@Suite struct RequestOrderTests {
    @Test(arguments: [0, 1], ["0", "1"])
    func `requests that an election has interrupted run before those that arrive during it`(
        rank: Int, shortLease: String
    ) throws {
        let quorum = try SteppedQuorum(settings: ["mon_short_lease": shortLease])
        let session = quorum.connect(EntityName(.client, 9), at: EntityAddressVector(), to: rank)
        let monitor = quorum.monitors[rank]
        func set(_ value: Int) throws {
            let command = #"{"prefix": "config-key set", "key": "k", "val": "\#(value)"}"#
            monitor.receive(
                MessageEnvelope(MMonCommand(fsid: monitor.monmap.fsid, command: [command])),
                on: session.connection)
            try quorum.environments[rank].advance(by: .milliseconds(1))
        }
        quorum.loses = { $0 is MForward || $0 is MMonPaxos }
        for value in 1...3 { try set(value) }
        while try quorum.deliver() {}
        quorum.loses = { _ in false }
        monitor.turn { monitor.member.startElection() }
        try set(4)
        try quorum.advance(seconds: 20)
        #expect(quorum.sent.count { $0.message.body is MMonCommandAck } == 4)
        #expect(try monitor.services.keyValues.storedValue("k").map { String(buffer: $0) } == "4")
    }
}
