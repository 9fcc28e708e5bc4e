import CephEncoding
import CephTypes

/// Moves the monitor into an election, and out of it as leader or peon. The ``Elector`` runs the election itself.
final class ElectionCoordinator: MonitorComponent {
    unowned let monitor: Monitor
    /// Whether a call for an election is waiting for a Paxos write.
    private(set) var isElectionDue = false

    init(monitor: Monitor) { self.monitor = monitor }

    private var elector: Elector { monitor.elector }

    // MARK: Leaving a quorum

    /// Proposes this monitor as leader (`start_election`).
    func start() {
        guard !isElectionDue, monitor.rebuild == nil else { return }
        isElectionDue = true
        paxos.writer.whenIdle { [self] in
            isElectionDue = false
            guard monitor.state != .shutdown, monitor.rank >= 0, !monitor.slowDisk.isAway else { return }
            environment.log(10, .mon, "start_election")
            join()
            monitor.counters.electionsCalled += 1
            if elector.isParticipating {
                monitor.clusterLog(.info, "mon.\(monitor.name) calling monitor election")
            }
            elector.start()
        }
    }

    /// Leaves the current quorum for an election (`join_election`). No Paxos write may be in progress.
    func join() {
        monitor.sync.resetRequester()
        leaveQuorum()
        monitor.state = .electing
    }

    /// Leaves the quorum, and drops all work in progress (`_reset`).
    func leaveQuorum() {
        if !monitor.quorum.isEmpty { monitor.sessionTable.scheduleOutOfQuorumCheck() }
        monitor.prober.endRound()
        monitor.quorumState.dissolve()
        monitor.timeCheck.stop()
        monitor.scrub.stop()
        paxos.restart()
        for service in monitor.services { service.restart() }
    }

    // MARK: Entering a quorum

    /// Becomes the leader (`win_election`) or a peon (`lose_election`).
    func finish(_ outcome: ElectionOutcome) {
        let hasWon = outcome.leader == monitor.rank
        monitor.state = hasWon ? .leader : .peon
        monitor.quorumState.form(
            outcome, at: environment.monotonicTime, leaderSince: hasWon ? environment.now : .zero)
        monitor.forwarder.quorumFormed()
        monitor.failureDetector.quorumFormed()
        monitor.prober.quorumFormed()
        if hasWon { lead(outcome) } else { follow(outcome) }
    }

    private func lead(_ outcome: ElectionOutcome) {
        monitor.counters.electionsWon += 1
        raiseReleaseOfNewCluster(to: outcome.terms.release)
        let (names, ranks) = (
            monitor.quorumNames.joined(separator: ","), outcome.quorum.sorted().commaSeparated
        )
        monitor.clusterLog(
            .info, "mon.\(monitor.name) is new leader, mons \(names) in quorum (ranks \(ranks))")
        paxos.startAsLeader(noCommitBefore: outcome.noCommitBefore, lease: adoptLease(of: outcome))
        MonitorMetadataStore(monitor: monitor).propose(outcome.metadata)
        activate()
        if monmap.count > 1 { monitor.timeCheck.start() }
        monitor.scrub.schedule()
    }

    private func follow(_ outcome: ElectionOutcome) {
        monitor.counters.electionsLost += 1
        let (leader, names) = (monmap.name(ofRank: outcome.leader) ?? "?", monitor.quorumNames)
        environment.log(
            0, .mon,
            "mon.\(leader) is the leader, mons \(names.joined(separator: ",")) in quorum, election epoch \(elector.epoch)"
        )
        paxos.startAsPeon(lease: adoptLease(of: outcome))
        activate()
    }

    /// Adopts and returns the lease duration for a new quorum; nil for `mon_lease`.
    private func adoptLease(of outcome: ElectionOutcome) -> Duration? {
        guard outcome.quorum.count > 1, let doublings = outcome.terms.leaseDoublings else { return nil }
        monitor.shortLease.adopt(doublings, at: environment.monotonicTime)
        return monitor.shortLeaseLength
    }

    /// Raises a new cluster's release to that of its first quorum, unless `mkfs` already set a newer one.
    private func raiseReleaseOfNewCluster(to release: CephRelease) {
        guard monmap.epoch == 0, release > monitor.level else { return }
        var map = monmap
        map.minMonRelease = release
        monitor.replaceMap(map)
    }

    /// Starts the work of a leader or peon in its new quorum (`finish_election`).
    private func activate() {
        monitor.applyFeatures()
        // The monmap service is activated first, because a new cluster's first Paxos value must be its
        // monmap.
        let monMapService = monitor.service(MonMapService.self)
        monMapService.activate()
        for service in monitor.services where service !== monMapService { service.activate() }
        monitor.gate.wakeQuorumWaiters(.ready)
        paxos.waitForActive { [self] reason in
            if reason == .ready { monitor.forwarder.resendRouted() }
        }
        elector.startPinging()
        monitor.ownEntry.requestUpdateIfOutdated()
    }

    // MARK: quorum enter, quorum exit

    /// Takes part in elections again.
    func enterQuorum() {
        elector.isParticipating = true
        start()
    }

    /// Stops taking part in elections, so that the other monitors form a quorum without this one.
    func exitQuorum() {
        let peers = monitor.quorumPeers
        start()
        paxos.writer.whenIdle { [self] in
            elector.isParticipating = false
            elector.stop()
            guard monitor.state == .electing else { return }
            // An election proposal would win votes that are never counted, and delay the other monitors. Any
            // Paxos message from a later epoch makes them call an election at once, and ceph-mon does the
            // same.
            for peer in peers { monitor.send(paxos.message(.leaseAck), toRank: peer) }
        }
    }
}

extension [Int] {
    /// The numbers as a comma-separated list, such as `0,1,2`.
    var commaSeparated: String { map(String.init).joined(separator: ",") }
}
