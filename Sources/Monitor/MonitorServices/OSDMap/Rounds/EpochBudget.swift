import CephMessages

/// Makes sustained changes share epochs. Every OSD must store each epoch, and none is trimmed until all PGs are clean.
///
/// An epoch may always follow one interval after the previous one, as in Ceph. An earlier one takes a token. Each cause has
/// tokens of its own, so that a backfill does not delay a command or a failure.
struct EpochBudget {
    /// The reasons for an epoch, most urgent first.
    enum Cause: CaseIterable {
        case failure, command, peering

        init(_ request: Request) {
            switch request.message.body {
            case is MOSDAlive, is MOSDPGTemp, is MOSDBoot, is MOSDBeacon, is MOSDPGCreated: self = .peering
            case is MOSDFailure, is MOSDMarkMeDown, is MOSDMarkMeDead, is MOSDFull: self = .failure
            default: self = .command
            }
        }
    }

    /// The limits for a cluster.
    struct Terms {
        /// `paxos_propose_interval`
        let interval: Duration
        let upOSDs: Int

        /// Epochs cost a handful of OSDs little, and scripts wait for each command.
        fileprivate func spacing(for cause: Cause) -> Duration {
            cause == .peering ? interval : upOSDs < 10 ? .zero : interval * min(upOSDs, 100) / 100
        }

        fileprivate func tokens(for cause: Cause) -> Double {
            switch cause {
            case .failure: 2
            case .command: 5
            // The requests of many OSDs arrive over a whole interval, so more epochs would not end their peering sooner.
            case .peering: upOSDs < 100 ? 4 : 1
            }
        }
    }

    /// Under sustained change, a token returns after this many intervals.
    private static let refillIntervals = 15.0

    private var spent: [Cause: Double] = [:]
    private var lastEpoch: Duration?

    /// Records an epoch.
    mutating func spend(on causes: Set<Cause>, at now: Duration, _ terms: Terms) {
        defer { lastEpoch = now }
        guard let lastEpoch, terms.interval > .zero else { return }
        let gap = now - lastEpoch
        let early = Cause.allCases.filter {
            causes.contains($0) && gap + VersionPace.shortestWait < terms.spacing(for: $0)
        }
        if early.count == causes.count, let payer = early.first(where: { hasToken(for: $0, terms) }) {
            spent[payer, default: 0] += 1
        }
        // I/O waits for the peering that the first failure or command in a while causes.
        if causes.contains(where: { $0 != .peering && spent[$0] ?? 0 <= 1 }) {
            spent[.peering] = min(spent[.peering] ?? 0, terms.tokens(for: .peering) - 1)
        }
        let intervals = gap / terms.interval
        spent = spent.mapValues { max($0 - intervals / Self.refillIntervals - max(intervals - 2, 0), 0) }
    }

    func delay(for cause: Cause, at now: Duration, _ terms: Terms) -> Duration {
        guard let lastEpoch, !hasToken(for: cause, terms) else { return .zero }
        return max(lastEpoch + terms.spacing(for: cause) - now, .zero)
    }

    private func hasToken(for cause: Cause, _ terms: Terms) -> Bool {
        (spent[cause] ?? 0) + 1 <= terms.tokens(for: cause)
    }
}
