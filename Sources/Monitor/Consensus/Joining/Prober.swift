import CephCluster
import CephEncoding
import CephMessages
import ConsensusTypes
import NIOCore
import ToolAdvice

/// Probing, the phase between startup and an election: finds out which monitors are up, which versions their
/// stores hold, and which monmap is current (`Monitor::bootstrap`).
package final class Prober: MemberComponent {
    unowned let member: QuorumMember
    let ownEntry: OwnMonMapEntry
    let sync: StoreSync
    /// Whether a bootstrap is waiting for a Paxos write.
    private(set) var isBootstrapDue = false
    /// Names of the monmap's members that were seen while there was no quorum.
    package private(set) var outsideQuorum: Set<String> = []
    /// Monitors to probe besides those in the monmap.
    package private(set) var extraPeers: Set<EntityAddressVector> = []
    /// The results of probes since this monitor was last in a quorum.
    package private(set) var results: [EntityAddressVector: ProbeResult] = [:]
    /// The fault that the latest contact with each member of the monmap has shown, also within a quorum.
    private(set) var faults: [String: QuorumFault] = [:]
    /// Whether an empty monitor calls an election only when all members have replied. Members with a store are copied, so a
    /// cluster is then founded only if every member is empty.
    package var foundsOnlyWithAllMembers = false
    /// Whether a peer has replied that has a store, or has been in a quorum.
    private var hasMetCluster = false
    private let timer: OneShotTimer

    /// When the log last said that there is no quorum.
    private var lastWarning: Duration?
    /// Until when this monitor leaves elections to the others; nil if none has timed out since its last quorum.
    private var quietUntil: Duration?

    init(member: QuorumMember, ownEntry: OwnMonMapEntry, sync: StoreSync) {
        self.member = member
        self.ownEntry = ownEntry
        self.sync = sync
        timer = OneShotTimer(member)
    }

    /// Leaves the current state and starts probing again, once no Paxos write is in progress.
    func bootstrap() {
        guard !isBootstrapDue else { return }
        isBootstrapDue = true
        paxos.writer.whenIdle { [self] in bootstrapNow() }
    }

    /// If elections fail twice although a majority answers, this monitor may be interrupting a candidate that it cannot hear.
    func electionTimedOut() {
        let isFirstTimeout = quietUntil == nil
        quietUntil = isFirstTimeout ? .zero : environment.monotonicTime + member.tunables.electionTimeout
        bootstrap()
    }

    private var isQuiet: Bool { environment.monotonicTime < (quietUntil ?? .zero) }

    /// Ends the quiet time, because the candidate may need this monitor's vote.
    func heardProposal() {
        guard member.state == .probing, isQuiet else { return }
        quietUntil = .zero
        electIfEnoughAnswered()
    }

    private func bootstrapNow() {
        isBootstrapDue = false
        guard member.state != .shutdown else { return }
        member.elector.stop()
        sync.abandon()
        guard member.state != .shutdown else { return }
        let earlier = member.state
        member.beginProbing()
        logProbing(from: earlier)
        guard ownEntry.updateRank() else { return }
        if ownEntry.isHandingOver { return probeSuccessor() }
        if member.tunables.compactOnBootstrap {
            compactBeforeQuorum()
        } else {
            findQuorum()
        }
    }

    /// Probes the only monitor that remains after this monitor's removal.
    private func probeSuccessor() {
        timer.start(after: member.tunables.probeTimeout / 4) { [self] in bootstrap() }
        for addresses in member.addressesByRank { member.send(makeProbe(.probe), to: addresses) }
    }

    private func compactBeforeQuorum() {
        let began = environment.monotonicTime
        let before = environment.dataStatistics().storeStats.bytesTotal
        environment.log(0, .mon, "bootstrap -- triggering compaction")
        environment.compact(prefixes: nil) { [self, member] error in
            guard member.state == .probing else { return }
            member.turn {
                // A compaction changes no value. If the disk has failed, the monitor exits at the next write.
                if let error {
                    environment.log(0, .mon, "bootstrap -- compaction stopped: \(error)")
                    return findQuorum()
                }
                let after = environment.dataStatistics().storeStats.bytesTotal
                let seconds = (environment.monotonicTime - began).inSeconds
                environment.log(
                    0, .mon, "bootstrap -- finished compaction: \(before) to \(after) bytes in \(seconds) s")
                findQuorum()
            }
        }
    }

    private func findQuorum() {
        member.rebuild?.beginRound()
        let isOnlyMonitor = monmap.count == 1 && member.rank == 0 && !member.isRebuilding
        if isOnlyMonitor || member.leadsAlone { return member.elections.winAlone() }
        timer.start(after: member.tunables.probeTimeout) { [self] in
            if member.state == .probing { bootstrap() }
        }
        if let name = ownEntry.memberName { outsideQuorum.insert(name) }
        let probe = probeWithRelease
        for peer in monmap.ranks.indices where peer != member.rank { member.send(probe, toRank: peer) }
        for addresses in extraPeers.sorted(by: { $0.description < $1.description })
        where member.rank(of: addresses) == nil {
            member.send(probe, to: addresses)
        }
    }

    /// Logs a line when probing begins, and another every 30 seconds while there is no quorum.
    private func logProbing(from earlier: MemberState) {
        let now = environment.monotonicTime
        // A monitor with a slow disk alternates between probing and syncing, which is one search for the log.
        let isAlternating = member.isAwayForSlowDisk && lastWarning != nil
        let isSameSearch = earlier == .probing || isAlternating
        guard isSameSearch else {
            lastWarning = now
            let others = monmap.ranks.filter { $0 != member.name }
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

    func quorumFormed() {
        outsideQuorum = []
        results = [:]
        quietUntil = nil
        for name in member.quorumNames { faults[name] = nil }
        // Otherwise a member's address would still be probed after the member has moved or has been removed.
        extraPeers = extraPeers.filter { member.rank(of: $0) == nil }
    }

    private func note(_ fault: QuorumFault?, at addresses: EntityAddressVector) {
        if let name = member.rank(of: addresses).flatMap(monmap.name(ofRank:)) { faults[name] = fault }
    }

    func addExtraPeer(_ addresses: EntityAddressVector) { extraPeers.insert(addresses) }

    func removeExtraPeer(_ addresses: EntityAddressVector) { extraPeers.remove(addresses) }

    /// Records the result of an attempt to reach another monitor.
    package func record(_ result: ProbeResult, at addresses: EntityAddressVector) {
        note(result.fault, at: addresses)
        guard !member.isInQuorum, member.state != .shutdown else { return }

        results[fullAddresses(addresses)] = result
    }

    /// Records that authentication with a peer failed because the `mon.` keys differ.
    package func recordWrongKey(at addresses: EntityAddressVector) {
        if results[fullAddresses(addresses)] != .wrongKey {
            environment.log(-1, .mon, "the monitor at \(addresses) \(ProbeResult.wrongKey.text)")
        }
        record(.wrongKey, at: addresses)
    }

    private func recordSecondCluster(_ name: String, at addresses: EntityAddressVector) {
        if !member.isInQuorum, results[fullAddresses(addresses)] != .secondCluster {
            environment.log(
                -1, .mon,
                "keeping this store, and not joining: mon.\(name) at \(addresses) \(ProbeResult.secondCluster.text)"
            )
        }
        record(.secondCluster, at: addresses)
    }

    /// Returns a member's full addresses from the monmap, or `addresses` unchanged for a non-member.
    private func fullAddresses(_ addresses: EntityAddressVector) -> EntityAddressVector {
        member.rank(of: addresses).flatMap(monmap.info(ofRank:))?.publicAddresses ?? addresses
    }

    // MARK: Messages

    private var initialMembers: InitialMembers { InitialMembers(member: member) }

    private func makeProbe(_ op: MMonProbe.Op) -> MMonProbe {
        MMonProbe(fsid: monmap.fsid, op: op, name: member.name, hasEverJoined: member.hasEverJoined)
    }

    private var probeWithRelease: MMonProbe {
        var probe = makeProbe(.probe)
        probe.monRelease = member.program.newest
        // A quorum does not probe. This makes one that a rebuilt store replaces bootstrap, also if it runs ceph-mon.
        if monmap.epoch == 0 { probe.paxosFirstVersion = paxos.firstCommitted }
        return probe
    }

    /// Probes a member in any state, to find out whether it belongs to this cluster.
    func probe(_ rank: Int) { member.send(probeWithRelease, toRank: rank) }

    func handle(_ message: MMonProbe, _ session: MonitorPeer) {
        let sender = session.addresses
        environment.log(10, .mon, "\(message) from mon.\(message.name) at \(sender)")
        guard message.fsid == monmap.fsid else {
            environment.log(
                0, .mon,
                "mon.\(message.name) at \(sender) belongs to another cluster, \(message.fsid); this cluster is \(monmap.fsid)"
            )
            record(.otherCluster(message.fsid), at: sender)
            // Reply anyway, so that the peer can report the fsid mismatch too.
            if message.op == .probe {
                member.push(makeProbe(.reply), to: session)
            }
            return
        }
        switch message.op {
        // A reply would make the peer count on this monitor's vote.
        case .probe where member.isRebuilding: break
        case .probe:
            if let rank = member.rank(of: session) { member.peers.heardProbe(from: rank) }
            initialMembers.learn(from: message, at: session.addresses)
            answerProbe(message, session)
        case .reply: handleProbeReply(message, session)
        case .missingFeatures:
            environment.log(0, .mon, "probe: mon.\(message.name) says that this monitor lacks features")
            record(.requiresRelease(message.monRelease), at: sender)
        case .slurp, .slurpLatest, .data:
            environment.log(0, .mon, "ignoring probe \(message.op) from a monitor older than 0.61")
        }
    }

    private func answerProbe(_ message: MMonProbe, _ session: MonitorPeer) {
        let missing = member.featureRequirements.connections.subtracting(session.features)
        // A monmap of epoch 0 sets no minimum release: this monitor may be about to join an older cluster.
        let isTooOld =
            monmap.epoch > 0 && message.monRelease != .unknown && message.monRelease < monmap.minMonRelease
        var reply = makeProbe(.reply)
        reply.monRelease = member.program.newest
        if !missing.isEmpty || isTooOld {
            reply.op = .missingFeatures
            reply.requiredFeatures = member.featureRequirements.connections.rawValue
            reply.monRelease = monmap.minMonRelease
        } else {
            // The peer's Paxos log begins after this monitor's ends, so this monitor needs a store sync, not
            // an election.
            if member.state != .probing, member.state != .synchronizing,
                paxos.lastCommitted &+ 1 < message.paxosFirstVersion
            {
                bootstrap()
            }
            reply.quorum = CephSet(member.quorum.map(Int32.init(clamping:)))
            reply.leader = Int32(clamping: member.leader)
            reply.monMap = member.encodedMonMap
            // An empty ceph-mon would replay a log that begins at version 1, and lack all offline edits of this store.
            reply.paxosFirstVersion = max(paxos.firstCommitted, min(paxos.lastCommitted, 2))
            reply.paxosLastVersion = paxos.lastCommitted
        }
        note(reply.op == .missingFeatures ? .oldRelease : nil, at: session.addresses)
        member.push(reply, to: session)

        if member.rank(of: session) == nil { extraPeers.insert(session.addresses) }
    }

    private func handleProbeReply(_ message: MMonProbe, _ session: MonitorPeer) {
        if message.hasEverJoined || message.paxosLastVersion > 0 { hasMetCluster = true }
        let relation = member.origin.relation(to: message, from: session)
        if relation != .same, member.origin.isRetired(by: message) {
            return member.end(
                asRemoved:
                    "mon.\(message.name) is in a quorum whose newer monmap lacks this monitor, and which may be a second "
                    + "cluster with this fsid; keeping this store, and exiting. Compare the stores with "
                    + "'\(ToolCommand.summary.on("DATA_DIRECTORY"))' before you discard one")
        }
        guard relation != .foreign else { return recordSecondCluster(message.name, at: session.addresses) }
        record(message.quorum.isEmpty ? .noQuorum : .inQuorum, at: session.addresses)
        guard relation == .same else { return }
        guard member.state == .probing || member.state == .synchronizing else {
            initialMembers.learn(from: message, at: session.addresses)
            return
        }
        if ownEntry.isHandingOver { return ownEntry.noteReply(message) }
        switch compareMonMap(of: message) {
        case .notNewer: break
        case .unreadable:
            return environment.log(0, .mon, "mon.\(message.name) sent an unreadable monmap, ignored")
        case .newer(let map): return bootstrap(with: map)
        }
        let hasBootstrapped = initialMembers.learn(from: message, at: session.addresses)
        guard !hasBootstrapped, member.state == .probing else { return }
        if let rebuild = member.rebuild { return rebuild.take(message, from: session) }
        catchUpOrJoin(message, session)
    }

    private func catchUpOrJoin(_ message: MMonProbe, _ session: MonitorPeer) {
        if message.paxosLastVersion >= sync.lastCommittedFloor {
            // An empty monitor also copies a store whose log begins at version 1, because no log has the offline edits.
            if paxos.lastCommitted < message.paxosFirstVersion {
                // A full sync erases the store, and a slow disk might never complete the copy.
                guard !member.isAwayForSlowDisk else { return }
                initialMembers.adoptSettings(of: message)
                return sync.start(from: session.addresses, full: true)
            }
            if paxos.lastCommitted &+ sync.joinDrift < message.paxosLastVersion {
                return sync.start(from: session.addresses, full: false)
            }
        }
        if !message.quorum.isEmpty {
            joinQuorum(message, session)
        } else if let peer = ownEntry.memberName(of: message.name, at: session.addresses) {
            outsideQuorum.insert(peer)
            electIfEnoughAnswered()
        }
    }

    var waitsForFounders: Bool { foundsOnlyWithAllMembers && paxos.lastCommitted == 0 }

    /// Whether this monitor is empty, although it knows of a cluster with data. An election among such monitors would found a
    /// second cluster under the first one's monmap.
    var waitsForStore: Bool {
        guard paxos.lastCommitted == 0 else { return false }
        return member.hasEverJoined || hasMetCluster || (try? sync.isIncomplete()) != false
    }

    private func electIfEnoughAnswered() {
        guard !waitsForStore else { return }
        let needed = isQuiet || waitsForFounders ? monmap.count : monmap.majority
        if outsideQuorum.count >= needed, ownEntry.memberName != nil { member.startElection() }
    }

    private func joinQuorum(_ message: MMonProbe, _ sender: MonitorPeer) {
        if let info = monmap.monitors[member.name], !info.publicAddresses.front.socket.isBlank {
            // A monitor that cannot reach the leader would end the quorum again and again without joining it. Only the
            // `connectivity` strategy can find a leader that reaches both.
            let isOutdated =
                message.quorum.contains(Int32(clamping: member.rank))
                || message.monMap != member.encodedMonMap
            let isFromLeader = Int(message.leader) == member.rank(of: sender)
            if isFromLeader || isOutdated || monmap.strategy == .connectivity { member.startElection() }
            return
        }
        environment.log(0, .mon, "this monitor is not in the monmap; asking the leader to add it")
        ownEntry.requestJoin(
            from: Int(message.leader), forcingLocation: member.requestedLocation.isDue)
    }

    private enum PeerMonMap {
        case notNewer
        /// The monmap cannot be decoded, or is that of another cluster.
        case unreadable
        case newer(MonMap)
    }

    private func compareMonMap(of reply: MMonProbe) -> PeerMonMap {
        guard reply.monMap.readableBytes > 0, reply.monMap != member.encodedMonMap else { return .notNewer }
        guard let map = try? CephDecoder.decode(MonMap.self, from: reply.monMap, named: "monmap"),
            map.fsid == monmap.fsid
        else { return .unreadable }
        // Of two committed monmaps, the newer one wins. A monmap of epoch 0 was never committed.
        return reply.hasEverJoined && map.epoch > monmap.epoch ? .newer(map) : .notNewer
    }

    /// Replaces the monmap with a peer's, and probes again.
    private func bootstrap(with map: MonMap) {
        environment.log(10, .mon, "got newer or committed monmap epoch \(map.epoch)")
        // A monmap lists only the ranks that were removed since its predecessor.
        let knowsRemovedRanks = member.hasEverJoined && map.epoch - monmap.epoch == 1
        member.replaceMap(map)
        if !knowsRemovedRanks { member.elector.tracker.reset() }
        bootstrap()
    }
}
