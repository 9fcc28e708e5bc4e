/// Tracks the numbers of one gateway's differential beacons. A difference applies only if the leader has seen every beacon
/// since the last complete list of subsystems.
struct BeaconSequence {
    enum Verdict {
        /// The beacon lists changes since the previous beacon.
        case difference
        /// The beacon is the complete list that the gateway was asked for.
        case complete
        /// The beacon is unusable. The gateway must send a complete list, with the number after ``last``.
        case outOfOrder
    }

    /// The number of the last accepted beacon, or the number that the gateway was asked to continue from.
    private(set) var last: UInt64 = 0
    /// The verdict on the beacon that follows ``last``. A new leader has no basis for any difference.
    private var next = Verdict.outOfOrder

    /// More beacons than can be in flight while a request for a complete list travels to the gateway.
    private static let gap: UInt64 = 1000

    init() {}

    /// The state after a beacon from a gateway that is known to have no subsystems.
    init(emptyAt number: UInt64) { (last, next) = (number, .difference) }

    mutating func accept(_ number: UInt64) -> Verdict {
        if next != .outOfOrder, number == last &+ 1 {
            defer { (last, next) = (number, .difference) }
            return next
        }
        // A difference that is already in flight must not carry the number that the complete list will have.
        if next != .complete, number <= last &+ 1 { last = number &+ Self.gap }
        next = .complete
        return .outOfOrder
    }
}
