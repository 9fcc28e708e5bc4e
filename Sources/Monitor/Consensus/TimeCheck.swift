import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import ConsensusTypes

/// Detects clock skew between the leader and its peons (`Monitor::timecheck_*`). Skew matters because
/// ceph-mon measures leases by the wall clock, and because operators compare the monitors' logs.
package final class TimeCheck: MemberComponent {
    unowned let member: QuorumMember
    /// The round counter, which is odd while replies are outstanding.
    package private(set) var round: UInt64 = 0
    private var roundStarted = (wall: UTime.zero, monotonic: Duration.zero)
    /// Clock skews in seconds, by rank; the leader's is 0. A peon holds the values that the leader last
    /// reported.
    package private(set) var skews: CephMap<Int32, Double> = [:]
    package private(set) var latencies: CephMap<Int32, Double> = [:]
    /// When each peon that has not yet replied was pinged, by the wall clock and the monotonic clock.
    private var waiting: [Int: (wall: UTime, monotonic: Duration)] = [:]
    private lazy var timer = OneShotTimer(member)
    /// The number of consecutive rounds that found a skew. Clocks are compared more often while one persists.
    private var roundsWithSkew = 0

    /// The number of warnings about messages from the future.
    private var futureWarningCount = 0
    private var lastFutureWarning = Duration.zero

    init(member: QuorumMember) { self.member = member }

    /// Starts on a new leader (`timecheck_start`).
    func start() {
        stop()
        startRound()
    }

    /// Stops at the end of a quorum (`timecheck_finish`).
    func stop() {
        timer.cancel()
        round = 0
        roundsWithSkew = 0
        skews = [:]
        latencies = [:]
        waiting = [:]
    }

    /// On the leader: the time of day on which a majority agrees, or else its own; nil until the clocks are compared.
    package var agreedTime: UTime? {
        guard member.isLeader else { return nil }
        // Seconds do not matter to an expiry, and a slow link makes the measurement less exact than `mon_clock_drift_allowed`.
        guard let skew = majoritySkew(within: member.tunables.lease) else {
            // A quorum of one compares no clocks.
            let areAllCompared = max(skews.count, 1) == member.quorum.count
            return areAllCompared ? environment.now : nil
        }
        // The skews stay valid when the leader's wall clock is stepped.
        let elapsed = environment.monotonicTime - roundStarted.monotonic
        return roundStarted.wall.advanced(by: elapsed + .seconds(skew))
    }

    /// Compares the clocks again if the leader's was stepped, or if too few peons have replied.
    func tick() {
        guard member.isLeader else { return }
        if wasStepped(since: roundStarted) || agreedTime == nil { startRound() }
    }

    private func wasStepped(since start: (wall: UTime, monotonic: Duration)) -> Bool {
        let byWallClock = environment.now.since(start.wall)
        let byMonotonicClock = environment.monotonicTime - start.monotonic
        return abs((byWallClock - byMonotonicClock).inSeconds) >= 0.5
    }

    /// The skew of a majority whose clocks agree, relative to the leader.
    private func majoritySkew(within tolerance: Duration) -> Double? {
        // The leader's own clock is tried first.
        let candidates = [0] + skews.values
        return candidates.first { candidate in
            let agreeing = skews.count { abs($0.value - candidate) <= tolerance.inSeconds }
            return agreeing >= monmap.majority
        }
    }

    /// Whether a skew is above `mon_clock_drift_allowed` (`timecheck_has_skew`).
    func isSkewed(_ skew: Double) -> Bool { abs(skew) > member.tunables.clockDriftAllowed.inSeconds }

    /// The warning text for a skew; nil if the skew is within the allowed drift (`timecheck_status`).
    package func warning(about skew: Double) -> String? {
        guard isSkewed(skew) else { return nil }
        let allowed = member.tunables.clockDriftAllowed.inSeconds
        return "clock skew \(CephNumber.general(abs(skew), precision: 6))s"
            + " > max \(CephNumber.general(allowed, precision: 6))s"
    }

    /// Adds `MON_CLOCK_SKEW` to the health checks if any monitor's clock is skewed.
    package func check(_ next: inout HealthCheckMap) {
        var names: [String] = []
        var detail: [String] = []
        let reference = majoritySkew(within: member.tunables.clockDriftAllowed) ?? 0
        for (rank, skew) in skews {
            guard let warning = warning(about: skew - reference),
                let name = member.monmap.name(ofRank: Int(rank))
            else { continue }
            names.append("mon.\(name)")
            let latency = CephNumber.general(latencies[rank] ?? 0, precision: 6)
            detail.append("mon.\(name) \(warning) (latency \(latency)s)")
        }
        guard !names.isEmpty else { return }
        next.add(
            "MON_CLOCK_SKEW", .warning, "clock skew detected on \(names.joined(separator: ", "))",
            count: Int64(names.count), detail: detail)
    }

    /// Warns of a lease message whose sender's clock is ahead. The interval between warnings grows exponentially.
    func checkStamp(of message: MMonPaxos, from peer: Int) {
        guard message.op == .lease || message.op == .leaseAck else { return }
        let lead = message.sentTimestamp.since(environment.now)
        let now = environment.monotonicTime
        guard lead > member.tunables.clockDriftAllowed else { return }
        let factor = max(member.tunables.options.float(.mon_clock_drift_warn_backoff), 1)
        let exponent = min(futureWarningCount, 64)
        let pause = repeatElement(factor, count: exponent).reduce(1, *)
        guard (now - lastFutureWarning).inSeconds > pause else { return }
        futureWarningCount += 1
        lastFutureWarning = now
        let seconds = CephNumber.fixed(lead.inSeconds, precision: 6)
        member.clusterLog(
            .warn, "the clock of mon.\(peer) is at least \(seconds)s ahead; synchronize the monitors' clocks")
    }

    private func startRound() {
        guard member.isLeader, member.quorum.count > 1 else { return }
        // Abandon the previous round if some peons have not replied.
        if round % 2 == 1 { round += 1 }
        round += 1
        if wasStepped(since: roundStarted) { skews = [:] }
        roundStarted = (environment.now, environment.monotonicTime)
        waiting = [:]
        skews[Int32(clamping: member.rank)] = 0
        latencies[Int32(clamping: member.rank)] = 0
        for peer in member.quorumPeers {
            waiting[peer] = (environment.now, environment.monotonicTime)
            member.send(
                MTimeCheck2(op: .ping, epoch: UInt64(member.electionEpoch), round: round), toRank: peer)
        }
        schedule(member.tunables.timeCheckInterval)
    }

    private func schedule(_ delay: Duration) {
        timer.start(after: delay) { [self] in startRound() }
    }

    func handle(_ message: MTimeCheck2, from peer: Int) {
        guard message.epoch == UInt64(member.electionEpoch), member.isInQuorum else { return }
        switch message.op {
        case .ping where member.isPeon && peer == member.leader:
            member.send(
                MTimeCheck2(
                    op: .pong, epoch: message.epoch, round: message.round, timestamp: environment.now),
                toRank: peer)
        case .pong where member.isLeader: handlePong(message, from: peer)
        case .report where member.isPeon && peer == member.leader:
            round = message.round
            skews = message.skews
            latencies = message.latencies
        default: break
        }
    }

    private func handlePong(_ message: MTimeCheck2, from peer: Int) {
        guard message.round == round, let asked = waiting.removeValue(forKey: peer) else { return }
        let wall = environment.now
        let elapsed = (environment.monotonicTime - asked.monotonic).inSeconds
        // If this monitor's wall clock was stepped since the ping, the measurement is invalid.
        guard !wasStepped(since: asked) else { return startRound() }
        let rank = Int32(clamping: peer)
        // The latency is a moving average, with Ceph's weights.
        latencies[rank] = latencies[rank].map { $0 * 0.8 + elapsed * 0.2 } ?? elapsed
        // Network delay is indistinguishable from skew, so only the part beyond the round trip counts.
        let difference = message.timestamp.since(wall).inSeconds
        let bound = max(abs(difference) - elapsed, 0)
        skews[rank] = difference < 0 && bound > 0 ? -bound : bound
        if let warning = warning(about: bound) { member.clusterLog(.warn, "\(peer) \(warning)") }
        if waiting.isEmpty { finishRound() }
    }

    private func finishRound() {
        round += 1
        let report = MTimeCheck2(
            op: .report, epoch: UInt64(member.electionEpoch), round: round, skews: skews,
            latencies: latencies)
        for peer in member.quorumPeers { member.send(report, toRank: peer) }
        if skews.contains(where: { isSkewed($0.value) }) {
            roundsWithSkew += 1
            let interval = member.tunables.timeCheckSkewInterval * roundsWithSkew
            schedule(min(interval, member.tunables.timeCheckInterval))
        } else {
            roundsWithSkew = 0
        }
    }
}
