import CephCluster
import CephEncoding
import CephMessages
import StoreModel

/// The progress of one scrub on the leader: the current part, and the members' results for it.
struct ScrubRun {
    private(set) var tally: ScrubTally
    /// The current part begins after this key.
    private(set) var position = ScrubPart.Position("", "")
    /// When the last part was completed.
    private(set) var lastProgress: Duration
    /// The keys that the current part has in addition to `mon_scrub_max_keys`, so that it ends at a suitable key.
    private(set) var extraKeys = 0
    /// The Paxos version at which the current part was requested; nil until then.
    private var version: UInt64?
    /// The leader's own reading of the current part.
    private var ownPart: ScrubPart?
    private var results: [Int: ScrubResult] = [:]
    /// Whether the current part has shown a mismatch once. A mismatch counts only if a second reading confirms it.
    private var isSuspect = false

    init(majority: Int, at now: Duration) {
        tally = ScrubTally(majority: majority)
        lastProgress = now
    }

    var needsRequest: Bool { version == nil }

    mutating func requested(at version: UInt64) { self.version = version }

    mutating func take(own part: ScrubPart, rank: Int) {
        ownPart = part
        results[rank] = part.result
    }

    /// Forgets the requests, so that the current part is requested again.
    mutating func repeatPart() {
        version = nil
        ownPart = nil
        results = [:]
    }

    /// Takes a peon's result, unless it is a late reply for an earlier version or part.
    mutating func take(_ reply: MMonScrub, from rank: Int) {
        guard reply.version == version else { return }
        let start = StoreKey(position.first, position.second)
        let end = StoreKey(reply.key.first, reply.key.second)
        guard reply.result.prefixKeys.isEmpty || StoreKey.precedes(start, end) else { return }
        results[rank] = reply.result
    }

    enum Step {
        case waiting
        /// The part is to be read again.
        case unconfirmed
        case compared([Int: ScrubResult], isLast: Bool)
    }

    /// Moves on to the next part once all members have replied.
    mutating func step(in quorum: Set<Int>, at now: Duration) -> Step {
        guard let part = ownPart, quorum.isSubset(of: results.keys) else { return .waiting }
        // A member that scrubs further prefixes has read other keys, so its result says nothing about this part.
        let comparable = results.filter { ScrubPart.unscrubbed.isDisjoint(with: $0.value.prefixKeys.keys) }
        repeatPart()
        guard part.canBeContinued else {
            extraKeys += 1
            return .unconfirmed
        }
        guard isSuspect || Set(comparable.values).count == 1 else {
            isSuspect = true
            return .unconfirmed
        }
        tally.add(comparable)
        position = part.end
        lastProgress = now
        isSuspect = false
        extraKeys = 0
        return .compared(comparable, isLast: part.isLast)
    }
}
