import CephEncoding
import CephMessages
import CephTypes
import MonitorStore
import NIOCore

/// Probing, the phase between startup and an election: finds out which monitors are up, which versions their
/// stores hold, and which monmap is current (`Monitor::bootstrap`).
extension Monitor {
    /// Leaves the current state and starts probing again, once no Paxos write is in progress.
    public func bootstrap() {
        guard !isBootstrapDue else { return }
        isBootstrapDue = true
        paxos.whenQuiet { [self] in bootstrapNow() }
    }

    private func bootstrapNow() {
        isBootstrapDue = false
        guard state != .shutdown else { return }
        elector.stop()
        sync.abandon()
        guard state != .shutdown else { return }
        let earlier = state
        state = .probing
        logProbing(from: earlier)
        leaveQuorum()
        guard takesItsRank() else { return }
        if tunables.compactOnBootstrap {
            compactBeforeQuorum()
        } else {
            findQuorum()
        }
    }

    private func compactBeforeQuorum() {
        let began = environment.monotonicTime
        let before = environment.dataStatistics().storeStats.bytesTotal
        environment.log(0, .mon, "bootstrap -- triggering compaction")
        environment.compact(prefixes: nil) { [self] error in
            guard state == .probing else { return }
            turn {
                if let error { return fail("the store cannot be compacted: \(error)") }
                let after = environment.dataStatistics().storeStats.bytesTotal
                let seconds = (environment.monotonicTime - began).inSeconds
                environment.log(
                    0, .mon, "bootstrap -- finished compaction: \(before) to \(after) bytes in \(seconds) s")
                findQuorum()
            }
        }
    }

    private func findQuorum() {
        rebuild?.beginRound()
        if monmap.count == 1, rank == 0, rebuild == nil {
            elector.winAlone()
            return winElection(
                quorum: [0], terms: QuorumTerms(of: [ownVote], at: level, required: monmap.requiredFeatures),
                metadata: [0: ownMetadata], noCommitBefore: .zero)
        }
        resetProbeTimer()
        if let memberName { outsideQuorum.insert(memberName) }
        var probe = MMonProbe(fsid: monmap.fsid, op: .probe, name: name, hasEverJoined: hasEverJoined)
        probe.monRelease = program.newest
        for peer in monmap.ranks.indices where peer != rank { send(probe, toRank: peer) }
        for addresses in extraProbePeers.sorted(by: { $0.description < $1.description })
        where rank(of: addresses) == nil {
            send(probe, to: addresses)
        }
    }

    private func resetProbeTimer() {
        cancelProbeTimer()
        probeTimer = environment.schedule(after: tunables.probeTimeout) { [self] in
            turn {
                probeTimer = nil
                guard state == .probing else { return }
                bootstrap()
            }
        }
    }

    func cancelProbeTimer() {
        if let probeTimer { environment.cancel(probeTimer) }
        probeTimer = nil
    }

    /// Leaves the quorum, and drops everything under way (`_reset`).
    func leaveQuorum() {
        if !quorum.isEmpty { watchPatience() }
        cancelProbeTimer()
        leader = -1
        quorum = []
        leaderSince = .zero
        outsideQuorum = []
        quorumMetadata = [:]
        timeCheck.stop()
        scrub.stop()
        paxos.restart()
        for service in services { service.restart() }
    }

    // MARK: Messages

    func handleProbe(_ message: MMonProbe, _ request: Request) {
        let sender = request.session.addresses
        environment.log(10, .mon, "\(message) of mon.\(message.name) at \(sender)")
        guard message.fsid == monmap.fsid else {
            environment.log(
                0, .mon,
                "mon.\(message.name) at \(sender) belongs to another cluster, \(message.fsid); this is \(monmap.fsid)"
            )
            peerAnswered(.otherCluster(message.fsid), at: sender)
            // Reply anyway, so that the peer can report the fsid mismatch too.
            if message.op == .probe {
                answer(
                    request,
                    MMonProbe(fsid: monmap.fsid, op: .reply, name: name, hasEverJoined: hasEverJoined))
            }
            return
        }
        switch message.op {
        // A reply would make the peer count on this monitor's vote.
        case .probe where rebuild != nil: break
        case .probe:
            _ = learn(from: message, at: request.session.addresses)
            answerProbe(message, request)
        case .reply: handleProbeReply(message, request.session)
        case .missingFeatures:
            environment.log(0, .mon, "probe: mon.\(message.name) says that this monitor lacks features")
            peerAnswered(.needs(message.monRelease), at: sender)
        case .slurp, .slurpLatest, .data:
            environment.log(0, .mon, "probe \(message.op) of a monitor older than 0.61, ignored")
        }
    }

    private func answerProbe(_ message: MMonProbe, _ request: Request) {
        let missing = requiredFeatures.subtracting(request.session.features)
        // A monmap of epoch 0 sets no minimum release: this monitor may be about to join an older cluster.
        let isTooOld =
            monmap.epoch > 0 && message.monRelease != .unknown && message.monRelease < monmap.minMonRelease
        var reply = MMonProbe(fsid: monmap.fsid, op: .reply, name: name, hasEverJoined: hasEverJoined)
        reply.monRelease = program.newest
        if !missing.isEmpty || isTooOld {
            reply.op = .missingFeatures
            reply.requiredFeatures = requiredFeatures.rawValue
            reply.monRelease = monmap.minMonRelease
        } else {
            // The peer's Paxos log begins after this monitor's ends, so this monitor needs a store sync, not
            // an election.
            if state != .probing, state != .synchronizing,
                paxos.lastCommitted &+ 1 < message.paxosFirstVersion
            {
                bootstrap()
            }
            reply.quorum = CephSet(quorum.map(Int32.init(clamping:)))
            reply.leader = Int32(clamping: leader)
            reply.monMap = encodedMonMap
            reply.paxosFirstVersion = paxos.firstCommitted
            reply.paxosLastVersion = paxos.lastCommitted
        }
        answer(request, reply)
        if rank(of: request.session) == nil { extraProbePeers.insert(request.session.addresses) }
    }

    private func answer(_ request: Request, _ reply: MMonProbe) {
        environment.send(
            MessageEnvelope(reply, source: EntityName(.mon, Int64(rank))), on: request.session.connection)
    }

    private func handleProbeReply(_ message: MMonProbe, _ session: Session) {
        peerAnswered(message.quorum.isEmpty ? .waits : .hasQuorum, at: session.addresses)
        guard state == .probing || state == .synchronizing else {
            _ = learn(from: message, at: session.addresses)
            return
        }
        guard takesMap(of: message, session), !learn(from: message, at: session.addresses), state == .probing
        else { return }
        if let rebuild { return rebuild.take(message, from: session) }
        if message.paxosLastVersion >= sync.lastCommittedFloor {
            // A peer whose log still begins at version 1 can bring this monitor up to date without a full
            // sync.
            if paxos.lastCommitted < message.paxosFirstVersion, message.paxosFirstVersion > 1 {
                return sync.start(from: session.addresses, full: true)
            }
            if paxos.lastCommitted &+ tunables.maxJoinDrift < message.paxosLastVersion {
                return sync.start(from: session.addresses, full: false)
            }
        }
        if !message.quorum.isEmpty {
            joinQuorum(message)
        } else if let peer = memberName(of: message.name, at: session.addresses) {
            outsideQuorum.insert(peer)
            if outsideQuorum.count >= monmap.majority, memberName != nil { startElection() }
        }
    }

    private func joinQuorum(_ message: MMonProbe) {
        if let info = monmap.monitors[name], !info.publicAddresses.front.socket.isBlank {
            return startElection()
        }
        environment.log(0, .mon, "ready to join, but I am not in the monmap; asking to be added")
        let join = MMonJoin(
            fsid: monmap.fsid, name: name, addresses: listeningAddresses, crushLocation: ownPlace.location,
            forceLocation: ownPlace.isDue)
        send(join, toRank: Int(message.leader))
    }

    /// Adopts the peer's monmap if it is committed and newer. Returns false if the probe reply must not be
    /// handled further: the monitor bootstraps again, or the peer's monmap is unusable.
    private func takesMap(of message: MMonProbe, _ session: Session) -> Bool {
        guard message.monMap.readableBytes > 0, message.monMap != encodedMonMap else { return true }
        guard let map = try? CephDecoder.decode(MonMap.self, from: message.monMap, named: "monmap"),
            map.fsid == monmap.fsid
        else {
            environment.log(0, .mon, "mon.\(message.name) sent an unreadable monmap, ignored")
            return false
        }
        // Of two committed monmaps, the newer one wins. A monmap of epoch 0 was never committed.
        if message.hasEverJoined, map.epoch > monmap.epoch {
            environment.log(10, .mon, "got newer or committed monmap epoch \(map.epoch)")
            replaceMap(map)
            bootstrap()
            return false
        }
        return true
    }
}
