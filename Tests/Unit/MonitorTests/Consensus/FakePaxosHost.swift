import CephMessages
import MonitorHarness
import MonitorStore
import NIOCore

@testable import Monitor

/// Runs Paxos without a `Monitor`. The test decides when messages arrive, writes complete and time passes.
final class FakePaxosHost: PaxosHost {
    let stepped = SteppedEnvironment()
    private(set) lazy var paxos = Paxos(host: self)
    /// The messages that Paxos has sent, and that the test has not delivered yet.
    var outbox: [(message: MMonPaxos, rank: Int)] = []
    /// The prefixes that each refresh has reported as changed.
    private(set) var refreshed: [Set<String>] = []
    private(set) var bootstraps = 0

    let rank: Int
    let tunables = MonitorTunables()
    let faults: Set<InjectedFault> = []
    let hasSlowPeers = false
    let isLeavingQuorum = false
    let prefixesWithCounters: Set<String> = [Paxos.prefix]
    let encodedFeatureMap = ByteBuffer()
    private(set) var state = Monitor.State.electing
    private(set) var leader = -1
    private(set) var quorum: Set<Int> = []
    private(set) var electionEpoch: UInt32 = 0
    var shortLease = ShortLease()

    init(rank: Int) { self.rank = rank }

    var environment: any Environment { stepped }

    /// Acts as if an election had just formed this quorum, with the lowest rank as its leader.
    func join(_ members: Set<Int>, epoch: UInt32, noCommitBefore: Duration) {
        paxos.restart()
        (quorum, leader, electionEpoch) = (members, members.min() ?? -1, epoch)
        state = leader == rank ? .leader : .peon
        if isLeader {
            paxos.startAsLeader(noCommitBefore: noCommitBefore, lease: nil)
        } else {
            paxos.startAsPeon(lease: nil)
        }
    }

    func send(_ body: any CephMessage, toRank rank: Int) {
        if let message = body as? MMonPaxos { outbox.append((message, rank)) }
    }

    func didCommit(_ changes: CommittedChanges) -> RefreshResult {
        refreshed.append(changes.prefixes)
        return .done
    }

    func turn(_ body: () -> Void) { body() }
    func atEndOfTurn(_ phase: TurnPhase, _ action: @escaping () -> Void) { action() }
    func noteMarks(in value: StoreTransaction) {}
    func bootstrap() { bootstraps += 1 }
    func electWithout(_ silent: [Int]) { bootstraps += 1 }
    func fail(_ reason: String) { stepped.shutDown(reason) }
}
