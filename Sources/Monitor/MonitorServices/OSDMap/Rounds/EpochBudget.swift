import CephMessages
import ConsensusTypes

/// Makes sustained changes share epochs. Every OSD must store each epoch, and none is trimmed until all PGs are clean.
///
/// An epoch may always follow about one interval after the previous one, as in Ceph. An earlier one takes a token. Each cause has
/// tokens of its own, so that a backfill does not delay a command or a failure.
///
/// Both the burst and the rate follow the number of OSDs that must apply an epoch. An OSD that is down counts too, because
/// it fetches every epoch before it boots. A cluster without OSDs never waits.
struct EpochBudget {
    /// The reasons for an epoch, most urgent first.
    enum Cause: CaseIterable {
        case failure, command, peering

        init(_ request: Request) {
            switch request.message.body.messageType {
            case MOSDAlive.type, MOSDPGTemp.type, MOSDBoot.type, MOSDBeacon.type, MOSDPGCreated.type:
                self = .peering
            case MOSDFailure.type, MOSDMarkMeDown.type, MOSDMarkMeDead.type, MOSDFull.type: self = .failure
            default: self = .command
            }
        }
    }

    /// The limits for a cluster. An epoch costs more, the more OSDs must apply it.
    struct Terms {
        /// `paxos_propose_interval`
        let interval: Duration
        let osds: Int

        /// The time between epochs under sustained change. Even three OSDs fall behind at much more than Ceph's pace.
        fileprivate var spacing: Duration { interval.scaled(by: Double(osds) / Double(osds + 1)) }
        /// The epochs of a burst: about 30 for a few OSDs, so that a short script never waits, and 2 for thousands.
        fileprivate var tokens: Double { 2 + 600 / Double(20 + osds) }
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
        if gap + VersionPace.shortestWait < terms.spacing,
            let payer = Cause.allCases.first(where: { causes.contains($0) && hasToken(for: $0, terms) })
        {
            spent[payer, default: 0] += 1
        }
        let intervals = gap / terms.interval
        spent = spent.mapValues { max($0 - intervals / Self.refillIntervals - max(intervals - 2, 0), 0) }
    }

    func delay(for cause: Cause, at now: Duration, _ terms: Terms) -> Duration {
        guard let lastEpoch, !hasToken(for: cause, terms) else { return .zero }
        return max(lastEpoch + terms.spacing - now, .zero)
    }

    private func hasToken(for cause: Cause, _ terms: Terms) -> Bool {
        (spent[cause] ?? 0) + 1 <= terms.tokens
    }
}
