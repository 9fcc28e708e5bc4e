import CephEncoding
import CephMessages
import CephTypes
import NIOCore

/// Probing, the phase between startup and an election: finds out which monitors are up, which versions their
/// stores hold, and which monmap is current (`Monitor::bootstrap`).
final class Prober: MonitorComponent {
    unowned let monitor: Monitor
    /// Whether a bootstrap is waiting for a Paxos write.
    private(set) var isBootstrapDue = false
    /// Names of the monmap's members that were seen while there was no quorum.
    private(set) var outsideQuorum: Set<String> = []
    /// Monitors to probe besides those in the monmap.
    private(set) var extraPeers: Set<EntityAddressVector> = []
    /// The results of probes since this monitor was last in a quorum.
    private(set) var results: [EntityAddressVector: ProbeResult] = [:]
    private let timer: OneShotTimer
    /// When the log last said that there is no quorum.
    private var lastWarning: Duration?

    init(monitor: Monitor) {
        self.monitor = monitor
        timer = OneShotTimer(monitor)
    }

    /// Leaves the current state and starts probing again, once no Paxos write is in progress.
    func bootstrap() {
        guard !isBootstrapDue else { return }
        isBootstrapDue = true
        paxos.writer.whenIdle { [self] in bootstrapNow() }
    }

    private func bootstrapNow() {
        isBootstrapDue = false
        guard monitor.state != .shutdown else { return }
        monitor.elector.stop()
        monitor.sync.abandon()
        guard monitor.state != .shutdown else { return }
        let earlier = monitor.state
        monitor.state = .probing
        logProbing(from: earlier)
        monitor.elections.leaveQuorum()
        guard monitor.ownEntry.updateRank() else { return }
        if monitor.tunables.compactOnBootstrap {
            compactBeforeQuorum()
        } else {
            findQuorum()
        }
    }

    private func compactBeforeQuorum() {
        let began = environment.monotonicTime
        let before = environment.dataStatistics().storeStats.bytesTotal
        environment.log(0, .mon, "bootstrap -- triggering compaction")
        environment.compact(prefixes: nil) { [self, monitor] error in
            guard monitor.state == .probing else { return }
            monitor.turn {
                if let error { return monitor.fail("cannot compact the store: \(error)") }
                let after = environment.dataStatistics().storeStats.bytesTotal
                let seconds = (environment.monotonicTime - began).inSeconds
                environment.log(
                    0, .mon, "bootstrap -- finished compaction: \(before) to \(after) bytes in \(seconds) s")
                findQuorum()
            }
        }
    }

    private func findQuorum() {
        monitor.rebuild?.beginRound()
        // A sandbox has no peers and no disk, so it needs no majority.
        if monmap.count == 1 && monitor.rank == 0 && monitor.rebuild == nil
            || environment is SandboxEnvironment
        {
            monitor.elector.winAlone()
            let terms = QuorumTerms(
                of: [monitor.elector.ownVote], at: monitor.level, required: monmap.requiredFeatures)
            let rank = monitor.rank
            return monitor.electionEnded(
                ElectionOutcome(
                    leader: rank, quorum: [rank], terms: terms, metadata: [rank: monitor.ownMetadata]))
        }
        timer.start(after: monitor.tunables.probeTimeout) { [self] in
            if monitor.state == .probing { bootstrap() }
        }
        if let name = monitor.ownEntry.memberName { outsideQuorum.insert(name) }
        var probe = makeProbe(.probe)
        probe.monRelease = monitor.program.newest
        for peer in monmap.ranks.indices where peer != monitor.rank { monitor.send(probe, toRank: peer) }
        for addresses in extraPeers.sorted(by: { $0.description < $1.description })
        where monitor.rank(of: addresses) == nil {
            monitor.send(probe, to: addresses)
        }
    }

    /// Logs a line when probing begins, and another every 30 seconds while there is no quorum.
    private func logProbing(from earlier: Monitor.State) {
        let now = environment.monotonicTime
        guard earlier == .probing || monitor.slowDisk.isAway && lastWarning != nil else {
            lastWarning = now
            let others = monmap.ranks.filter { $0 != monitor.name }
            guard !others.isEmpty else { return }
            return environment.log(
                0, .mon, "looking for a quorum: probing mon.\(others.joined(separator: ", mon."))")
        }
        guard let lastWarning, now - lastWarning >= .seconds(30) else { return }
        self.lastWarning = now
        if let whyNoQuorum { environment.log(0, .mon, whyNoQuorum) }
    }

    func cancelTimer() { timer.cancel() }

    /// Ends the current round of probes, for an election or another round.
    func endRound() {
        timer.cancel()
        outsideQuorum = []
    }

    func quorumFormed() { (outsideQuorum, results) = ([], [:]) }

    func addExtraPeer(_ addresses: EntityAddressVector) { extraPeers.insert(addresses) }

    func removeExtraPeer(_ addresses: EntityAddressVector) { extraPeers.remove(addresses) }

    /// Records the result of an attempt to reach another monitor.
    func record(_ result: ProbeResult, at addresses: EntityAddressVector) {
        guard !monitor.isInQuorum, monitor.state != .shutdown else { return }
        results[fullAddresses(addresses)] = result
    }

    /// Records that authentication with a peer failed because the `mon.` keys differ.
    func recordWrongKey(at addresses: EntityAddressVector) {
        if results[fullAddresses(addresses)] != .wrongKey {
            environment.log(-1, .mon, "the monitor at \(addresses) \(ProbeResult.wrongKey.text)")
        }
        record(.wrongKey, at: addresses)
    }

    /// Returns a member's full addresses from the monmap, or `addresses` unchanged for a non-member.
    private func fullAddresses(_ addresses: EntityAddressVector) -> EntityAddressVector {
        monitor.rank(of: addresses).flatMap(monmap.info(ofRank:))?.publicAddresses ?? addresses
    }

    // MARK: Messages

    private var initialMembers: InitialMembers { InitialMembers(monitor: monitor) }

    private func makeProbe(_ op: MMonProbe.Op) -> MMonProbe {
        MMonProbe(fsid: monmap.fsid, op: op, name: monitor.name, hasEverJoined: monitor.hasEverJoined)
    }

    func handle(_ message: MMonProbe, _ request: Request) {
        let sender = request.session.addresses
        environment.log(10, .mon, "\(message) from mon.\(message.name) at \(sender)")
        guard message.fsid == monmap.fsid else {
            environment.log(
                0, .mon,
                "mon.\(message.name) at \(sender) belongs to another cluster, \(message.fsid); this cluster is \(monmap.fsid)"
            )
            record(.otherCluster(message.fsid), at: sender)
            // Reply anyway, so that the peer can report the fsid mismatch too.
            if message.op == .probe {
                monitor.push(makeProbe(.reply), to: request.session)
            }
            return
        }
        switch message.op {
        // A reply would make the peer count on this monitor's vote.
        case .probe where monitor.rebuild != nil: break
        case .probe:
            initialMembers.learn(from: message, at: request.session.addresses)
            answerProbe(message, request)
        case .reply: handleProbeReply(message, request.session)
        case .missingFeatures:
            environment.log(0, .mon, "probe: mon.\(message.name) says that this monitor lacks features")
            record(.requiresRelease(message.monRelease), at: sender)
        case .slurp, .slurpLatest, .data:
            environment.log(0, .mon, "ignoring probe \(message.op) from a monitor older than 0.61")
        }
    }

    private func answerProbe(_ message: MMonProbe, _ request: Request) {
        let missing = monitor.requiredFeatures.subtracting(request.session.features)
        // A monmap of epoch 0 sets no minimum release: this monitor may be about to join an older cluster.
        let isTooOld =
            monmap.epoch > 0 && message.monRelease != .unknown && message.monRelease < monmap.minMonRelease
        var reply = makeProbe(.reply)
        reply.monRelease = monitor.program.newest
        if !missing.isEmpty || isTooOld {
            reply.op = .missingFeatures
            reply.requiredFeatures = monitor.requiredFeatures.rawValue
            reply.monRelease = monmap.minMonRelease
        } else {
            // The peer's Paxos log begins after this monitor's ends, so this monitor needs a store sync, not
            // an election.
            if monitor.state != .probing, monitor.state != .synchronizing,
                paxos.lastCommitted &+ 1 < message.paxosFirstVersion
            {
                bootstrap()
            }
            reply.quorum = CephSet(monitor.quorum.map(Int32.init(clamping:)))
            reply.leader = Int32(clamping: monitor.leader)
            reply.monMap = monitor.encodedMonMap
            reply.paxosFirstVersion = paxos.firstCommitted
            reply.paxosLastVersion = paxos.lastCommitted
        }
        monitor.push(reply, to: request.session)
        if monitor.rank(of: request.session) == nil { extraPeers.insert(request.session.addresses) }
    }

    private func handleProbeReply(_ message: MMonProbe, _ session: Session) {
        record(message.quorum.isEmpty ? .noQuorum : .inQuorum, at: session.addresses)
        guard monitor.state == .probing || monitor.state == .synchronizing else {
            initialMembers.learn(from: message, at: session.addresses)
            return
        }
        guard adoptMonMap(of: message, session), !initialMembers.learn(from: message, at: session.addresses),
            monitor.state == .probing
        else { return }
        if let rebuild = monitor.rebuild { return rebuild.take(message, from: session) }
        if message.paxosLastVersion >= monitor.sync.lastCommittedFloor {
            // A peer whose log still begins at version 1 can bring this monitor up to date without a full
            // sync.
            if paxos.lastCommitted < message.paxosFirstVersion, message.paxosFirstVersion > 1 {
                // A full sync erases the store, and a slow disk might never complete the copy.
                guard !monitor.slowDisk.isAway else { return }
                return monitor.sync.start(from: session.addresses, full: true)
            }
            if paxos.lastCommitted &+ monitor.tunables.maxJoinDrift < message.paxosLastVersion {
                guard monitor.slowDisk.claimCatchUp() else { return }
                return monitor.sync.start(from: session.addresses, full: false)
            }
        }
        if !message.quorum.isEmpty {
            joinQuorum(message)
        } else if let peer = monitor.ownEntry.memberName(of: message.name, at: session.addresses) {
            outsideQuorum.insert(peer)
            if outsideQuorum.count >= monmap.majority, monitor.ownEntry.memberName != nil {
                monitor.startElection()
            }
        }
    }

    private func joinQuorum(_ message: MMonProbe) {
        if let info = monmap.monitors[monitor.name], !info.publicAddresses.front.socket.isBlank {
            return monitor.startElection()
        }
        environment.log(0, .mon, "this monitor is not in the monmap; asking the leader to add it")
        monitor.ownEntry.requestJoin(
            from: Int(message.leader), forcingLocation: monitor.requestedLocation.isDue)
    }

    /// Adopts the peer's monmap if it is committed and newer. Returns false if the probe reply must not be
    /// handled further: the monitor bootstraps again, or the peer's monmap is unusable.
    private func adoptMonMap(of message: MMonProbe, _ session: Session) -> Bool {
        guard message.monMap.readableBytes > 0, message.monMap != monitor.encodedMonMap else { return true }
        guard let map = try? CephDecoder.decode(MonMap.self, from: message.monMap, named: "monmap"),
            map.fsid == monmap.fsid
        else {
            environment.log(0, .mon, "mon.\(message.name) sent an unreadable monmap, ignored")
            return false
        }
        // Of two committed monmaps, the newer one wins. A monmap of epoch 0 was never committed.
        if message.hasEverJoined, map.epoch > monmap.epoch {
            environment.log(10, .mon, "got newer or committed monmap epoch \(map.epoch)")
            monitor.replaceMap(map)
            bootstrap()
            return false
        }
        return true
    }
}
