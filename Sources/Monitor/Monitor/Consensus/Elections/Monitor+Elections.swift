import CephEncoding
import CephMessages
import CephTypes
import MonitorStore
import NIOCore

/// Entering an election, and leaving it as leader or peon.
extension Monitor {
    /// Proposes this monitor as leader (`start_election`).
    func startElection() {
        guard !isElectionDue, rebuild == nil else { return }
        isElectionDue = true
        paxos.whenQuiet { [self] in
            isElectionDue = false
            guard state != .shutdown, rank >= 0 else { return }
            environment.log(10, .mon, "start_election")
            joinElection()
            counters.electionsCalled += 1
            if elector.isParticipating {
                clusterLog(.info, "mon.\(name) calling monitor election")
            }
            elector.start()
        }
    }

    /// Leaves the current quorum for an election (`join_election`). No Paxos write may be in progress.
    func joinElection() {
        sync.resetRequester()
        leaveQuorum()
        state = .electing
    }

    /// Becomes the leader (`win_election`).
    /// - Parameter noCommitBefore: the monotonic time until which a member of an earlier quorum that is not
    ///   in this one may still hold a lease. An earlier commit would make its answers stale.
    func winElection(
        quorum ranks: Set<Int>, terms: QuorumTerms,
        metadata: [Int: DaemonMetadata], noCommitBefore: Duration
    ) {
        state = .leader
        counters.electionsWon += 1
        leader = rank
        leaderSince = environment.now
        takeQuorum(ranks, terms)
        quorumMetadata = metadata
        startNewCluster(at: terms.release)
        let names = quorumNames.joined(separator: ",")
        clusterLog(
            .info,
            "mon.\(name) is new leader, mons \(names) in quorum (ranks \(ranks.sorted().commaSeparated))")
        paxos.startAsLeader(noCommitBefore: noCommitBefore, lease: lease(in: terms))
        proposeMetadata(of: metadata)
        finishElection()
        if monmap.count > 1 { timeCheck.start() }
        scrub.schedule()
    }

    /// Becomes another leader's peon (`lose_election`).
    func loseElection(to newLeader: Int, quorum ranks: Set<Int>, terms: QuorumTerms) {
        state = .peon
        counters.electionsLost += 1
        leader = newLeader
        leaderSince = .zero
        takeQuorum(ranks, terms)
        logQuorum()
        paxos.startAsPeon(lease: lease(in: terms))
        finishElection()
    }

    /// Adopts and returns the lease duration for a new quorum; nil for `mon_lease`.
    private func lease(in terms: QuorumTerms) -> Duration? {
        guard quorum.count > 1, let doublings = terms.leaseDoublings else { return nil }
        shortLease.adopt(doublings, at: environment.monotonicTime)
        return shortLeaseLength
    }

    /// Raises a new cluster's release to that of its first quorum, unless `mkfs` already set a newer one.
    private func startNewCluster(at release: CephRelease) {
        guard monmap.epoch == 0, release > level else { return }
        var map = monmap
        map.minMonRelease = release
        replaceMap(map)
    }

    /// Records the members of the new quorum and their common features.
    private func takeQuorum(_ ranks: Set<Int>, _ terms: QuorumTerms) {
        quorum = ranks
        forwardsSeen = ForwardsSeen()
        quorumSince = environment.monotonicTime
        quorumConnectionFeatures = terms.features
        quorumMonFeatures = terms.monFeatures
        quorumMinRelease = terms.release
        quorumReach = terms.reach
        suspects = []
        outsideQuorum = []
        probeAnswers = [:]
    }

    /// Starts the work of a leader or peon in its new quorum (`finish_election`).
    private func finishElection() {
        applyFeatures()
        // The monmap service is activated first, because a new cluster's first Paxos value must be its
        // monmap.
        let monMapService = service(MonMapService.self)
        monMapService.activate()
        for service in services where service !== monMapService { service.activate() }
        for waiter in waitingForQuorum.takeAll() { waiter(.ready) }
        paxos.waitForActive { [self] reason in
            if reason == .ready { resendRouted() }
        }
        elector.startPinging()
        announceItself()
    }

    /// Sends the leader this monitor's name, addresses and CRUSH location if they differ from the monmap.
    private func announceItself() {
        guard !listeningAddresses.addresses.isEmpty, let memberName, let info = monmap.monitors[memberName]
        else { return }
        let hasMoved = ownPlace.isDue && info.crushLocation != ownPlace.location
        guard memberName != name || info.publicAddresses != listeningAddresses || hasMoved else { return }
        let join = MMonJoin(
            fsid: monmap.fsid, name: name, addresses: listeningAddresses, crushLocation: ownPlace.location,
            forceLocation: hasMoved)
        environment.log(
            0, .mon,
            "the monmap has me as mon.\(memberName) at \(info.publicAddresses); asking for my name, address and place"
        )
        send(join, toRank: leader)
    }

    // MARK: quorum enter, quorum exit

    /// Takes part in elections again.
    public func enterQuorum() {
        elector.isParticipating = true
        startElection()
    }

    /// Stops taking part in elections, so that the other monitors form a quorum without this one.
    public func exitQuorum() {
        let others = quorum.subtracting([rank]).sorted()
        startElection()
        paxos.whenQuiet { [self] in
            elector.isParticipating = false
            elector.stop()
            guard state == .electing else { return }
            // An election proposal would win votes that are never counted, and delay the other monitors. Any
            // Paxos message from a later epoch makes them call an election at once, and ceph-mon does the
            // same.
            for peer in others { send(paxos.message(.leaseAck), toRank: peer) }
        }
    }

    // MARK: Features

    /// Writes the features that the quorum and the monmap require into the store: from now on only monitors
    /// that have them can open it (`apply_quorum_to_compatset_features`,
    /// `apply_monmap_to_compatset_features`).
    func applyFeatures() {
        var wanted = features
        wanted.incompat.insert(.monErasureCodes)
        if quorumConnectionFeatures.contains(.osdMapEnc) { wanted.incompat.insert(.monOSDMapEncoding) }
        wanted.incompat.insert(.monErasureCodePlugins2)
        wanted.incompat.insert(.monErasureCodePlugins3)
        for needed in ReleaseRequirements.all where monmap.requiredFeatures.contains(needed.monitors) {
            wanted.incompat.insert(needed.store)
        }
        if !wanted.hasSameFeatures(as: features) {
            features = wanted
            var transaction = StoreTransaction()
            transaction.put(MonitorKeys.prefix, "feature_set", CephEncoder.encode(features))
            environment.submit(transaction, sync: true) { [self] error in
                if let error { fail("the store cannot be written: \(error)") }
            }
        }
        calculateRequiredFeatures()
    }

    /// The connection features that a peer needs to join (`calc_quorum_requirements`).
    func calculateRequiredFeatures() {
        var required: CephFeatures = []
        if features.incompat.contains(.monOSDMapEncoding) { required.insert(.osdMapEnc) }
        for needed in ReleaseRequirements.all
        where features.incompat.contains(needed.store) || monmap.requiredFeatures.contains(needed.monitors) {
            required.formUnion(needed.connections)
        }
        requiredFeatures = required
    }
}

extension [Int] {
    /// The numbers as a comma-separated list, such as `0,1,2`.
    var commaSeparated: String { map(String.init).joined(separator: ",") }
}
