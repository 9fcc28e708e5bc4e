import Testing

@testable import Consensus

/// Which queues between monitors may be dropped.
@Suite struct MessageLossTests {
    private func peersThatNeedEveryMessage(of replica: ScriptedReplica) -> [Int] {
        (0...3).filter {
            replica.member.needsEveryMessage(to: ScriptedReplica.addresses($0)) && $0 != replica.member.rank
        }
    }

    @Test(
        arguments: [("a", [0, 1, 2], [1, 2]), ("a", [0, 1], [1]), ("b", [0, 1, 2], [0])]
            as [(String, Set<Int>, [Int])])
    func `only a leader and its peons need each other's messages, and only until the election`(
        name: String, quorum: Set<Int>, expected: [Int]
    ) throws {
        let replica = try ScriptedReplica(name)
        replica.recover(quorum: quorum)
        #expect(peersThatNeedEveryMessage(of: replica) == expected)
        replica.member.joinElection()
        #expect(peersThatNeedEveryMessage(of: replica) == [])
    }
}
