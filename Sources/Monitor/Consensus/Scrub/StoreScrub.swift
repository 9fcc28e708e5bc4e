import CephCluster
import CephEncoding
import CephMessages
import ConsensusTypes
import StoreModel

/// Compares the stores of the quorum's members, one part at a time.
///
/// All members must read a part at the same Paxos version. The leader therefore sends its request between two
/// commits, and a peon holds the request until it has applied that version. A part without replies is requested
/// again. A scrub that cannot finish is reported in the cluster log and in health.
///
/// The leader tells an outlier to repair itself by sending it a `result`, which Ceph's peons ignore.
package final class StoreScrub: MemberComponent {
    /// How soon a new leader repeats a scrub that was interrupted or found a mismatch.
    private static let repeatDelay = Duration.seconds(10)
    /// Lets the cluster log commit its lines before an outlier, which may be the leader, leaves the quorum.
    private static let verdictDelay = Duration.seconds(2)

    unowned let member: QuorumMember
    private var run: ScrubRun?
    /// On a peon: the leader's request, until its version is applied here.
    private var heldRequest: MMonScrub?
    /// Whether another thread is reading a part. Requests are repeated, and must not pile up behind a slow read.
    private var isReading = false
    private lazy var partTimer = OneShotTimer(member)
    private lazy var nextScrub = OneShotTimer(member)
    private lazy var verdictTimer = OneShotTimer(member)

    init(member: QuorumMember) { self.member = member }

    package var isRunning: Bool { run != nil }
    package var record: ScrubRecord { ScrubRecord(in: environment.store) }

    // MARK: Starting and stopping

    /// Plans a new leader's first scrub. The interval counts from the last scrub, so elections do not postpone it.
    func schedule() {
        let record = record
        let interval = member.tunables.scrubInterval
        if record.isUnfinished || !record.mismatches.isEmpty { return schedule(after: Self.repeatDelay) }
        guard interval > .zero else { return }
        let remaining = interval - (age(of: record) ?? .zero)
        let shortestDelay = min(interval, Self.repeatDelay)
        schedule(after: max(remaining, shortestDelay))
    }

    /// The time since a scrub last finished; nil if none has.
    package func age(of record: ScrubRecord) -> Duration? {
        guard !record.finished.isZero else { return nil }
        return .seconds(max(Int64(environment.now.seconds) - Int64(record.finished.seconds), 0))
    }

    private func schedule(after delay: Duration) {
        nextScrub.start(after: delay) { [self] in
            if member.isLeader, !isRunning { begin() }
        }
    }

    /// Starts a scrub on the leader.
    /// - Returns: false if one is running.
    package func start() -> Bool {
        guard !isRunning else { return false }
        begin()
        return true
    }

    private func begin() {
        var record = record
        record.isUnfinished = true
        commit(record)
        run = ScrubRun(majority: monmap.majority, at: environment.monotonicTime)
        beginPart()
    }

    /// Called when the monitor leaves the quorum. The next leader finds the unfinished scrub in the record.
    func stop() {
        if isRunning {
            environment.log(0, .mon, "scrub interrupted; the next leader starts it again")
        }
        for timer in [partTimer, nextScrub, verdictTimer] { timer.cancel() }
        run = nil
        heldRequest = nil
    }

    private func end() {
        run = nil
        partTimer.cancel()
        if member.tunables.scrubInterval > .zero { schedule(after: member.tunables.scrubInterval) }
    }

    private func commit(_ record: ScrubRecord) {
        paxos.queue(record.transaction) { _ in }
        paxos.triggerPropose()
    }

    // MARK: Reading at one version

    /// Whether a peon has applied the version of its held request, or the leader has a part to request.
    private var isPartDue: Bool {
        if let heldRequest { return heldRequest.version <= paxos.lastCommitted }
        return run?.needsRequest == true
    }

    /// Continues a part that waited for a commit.
    func versionCommitted() {
        guard isPartDue else { return }
        // Services write some keys outside Paxos after a commit, and an empty write completes after those. As a
        // write of Paxos, it also keeps a peon from applying the next commit first.
        paxos.writer.write(StoreTransaction(), sync: false) { [self] in
            do {
                try member.isLeader ? requestPart() : answerHeldRequest()
                paxos.handleHeldMessages()
            } catch {
                giveUp(after: error)
            }
        }
    }

    /// Reads the requested part on another thread, from the store as it is now. `done` does not run after an election.
    private func read(_ request: MMonScrub, done: @escaping (ScrubPart) -> Void) throws {
        let prefixes = Set(StoreSync.targets(of: member))
            .subtracting(ScrubPart.unscrubbed)
            .subtracting(member.delegate.prefixesUnknownToPeers)
        let cursor = try environment.storeForCopies.makeCursor()
        let epoch = member.electionEpoch
        isReading = true
        environment.read(from: cursor) {
            try ScrubPart(after: request.key, count: request.keyCount, prefixes: prefixes, from: $0)
        } completion: { [self, member] result in
            isReading = false
            guard member.isInQuorum, member.electionEpoch == epoch else { return }
            member.turn {
                switch result {
                case .success(let part): done(part)
                case .failure(let error): giveUp(after: error)
                }
            }
        }
    }

    /// The quorum may depend on this monitor, which so far has not needed that part, so it runs until it can be spared.
    private func giveUp(after error: any Error) {
        if isRunning { end() }
        member.storeFault.note(error, failingTo: "read its store for a scrub")
    }

    func handle(_ message: MMonScrub, from peer: Int) {
        let isFromLeader = member.isPeon && peer == member.leader
        switch message.op {
        case .scrub where isFromLeader:
            heldRequest = message
            versionCommitted()
        case .result where isFromLeader: member.repair.plan(.diverged)
        case .result where member.isLeader:
            run?.take(message, from: peer)
            compare()
        default: break
        }
    }

    private func answerHeldRequest() throws {
        guard let request = heldRequest, request.version <= paxos.lastCommitted else { return }
        heldRequest = nil
        guard request.version == paxos.lastCommitted, !isReading else { return }
        try read(request) { [member] part in
            member.send(
                MMonScrub(
                    op: .result, version: request.version, result: part.result, keyCount: request.keyCount,
                    key: part.end), toRank: member.leader)
        }
    }

    // MARK: The leader

    private func beginPart() {
        partTimer.start(after: min(member.tunables.scrubTimeout / 3, .seconds(5))) { [self] in
            partTimedOut()
        }
        versionCommitted()
    }

    private func partTimedOut() {
        guard let run else { return }
        guard !isReading else { return beginPart() }
        guard environment.monotonicTime - run.lastProgress >= member.tunables.scrubTimeout else {
            self.run?.repeatPart()
            return beginPart()
        }
        member.clusterLog(
            .warn,
            "scrub did not finish: a monitor has not replied within mon_scrub_timeout, after key "
                + "\(run.position.first)/\(run.position.second)")
        end()
    }

    private func requestPart() throws {
        // During a commit's write, the store may be one version ahead of the peons.
        let isAlone = member.quorum.count == 1
        guard let run, run.needsRequest, !isReading, isAlone || !paxos.isWriting else { return }
        let request = MMonScrub(
            op: .scrub, version: paxos.lastCommitted,
            keyCount: Int32(clamping: member.tunables.scrubMaxKeys &+ run.extraKeys), key: run.position)
        self.run?.requested(at: request.version)
        for peer in member.quorumPeers { member.send(request, toRank: peer) }
        try read(request) { [self] part in
            self.run?.take(own: part, rank: member.rank)
            compare()
        }
    }

    private func compare() {
        switch run?.step(in: member.quorum, at: environment.monotonicTime) {
        case .waiting, nil: break
        case .unconfirmed: beginPart()
        case .compared(let results, let isLast):
            log(results)
            if isLast { finish() } else { beginPart() }
        }
    }

    private func log(_ results: [Int: ScrubResult]) {
        guard let own = results[member.rank] else { return }
        let different = results.filter { $0.value != own }.sorted { $0.key < $1.key }
        for (rank, found) in different {
            member.clusterLog(.error, "scrub mismatch")
            member.clusterLog(.error, " mon.\(member.rank) \(own)")
            member.clusterLog(.error, " mon.\(rank) \(found)")
        }
        guard different.isEmpty else { return }
        member.clusterLog(.debug, "scrub ok on \(results.keys.sorted().commaSeparated): \(own)")
    }

    private func finish() {
        guard let tally = run?.tally else { return }
        environment.log(10, .mon, "scrub_finish")
        end()
        var record = record
        record.finished = environment.now
        record.isUnfinished = false
        record.mismatches = tally.outliers.sorted().compactMap { monmap.name(ofRank: $0) }
        commit(record)
        let outliers = tally.repairable(in: member.quorum)
        // A mismatch proves nothing while the members may scrub different prefixes.
        guard !outliers.isEmpty, !verdictTimer.isRunning, member.delegate.prefixesUnknownToPeers.isEmpty
        else { return }
        verdictTimer.start(after: Self.verdictDelay) { [self] in
            for peer in outliers.sorted() where peer != member.rank {
                member.send(MMonScrub(op: .result, version: paxos.lastCommitted), toRank: peer)
            }
            if outliers.contains(member.rank) { member.repair.plan(.diverged) }
        }
    }
}
