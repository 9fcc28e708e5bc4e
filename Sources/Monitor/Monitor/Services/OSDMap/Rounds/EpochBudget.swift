import CephMessages

/// Limits the epochs that OSDs cause while they boot, peer and backfill. Every OSD must store each epoch, and none is trimmed
/// until all PGs are clean. A short burst commits at once; sustained changes get one epoch per interval.
struct EpochBudget {
    /// The number of epochs in a burst.
    private static let burst = 4

    /// When the budget will be full again.
    private var refilled = Duration.zero

    static func covers(_ request: Request) -> Bool {
        switch request.message.body {
        case is MOSDAlive, is MOSDPGTemp, is MOSDBoot, is MOSDBeacon: true
        default: false
        }
    }

    /// Records an epoch. Any other change, such as a failure, pays for one epoch of the peering that it causes, because I/O
    /// waits for that.
    mutating func spend(on requests: [Request], at now: Duration, interval: Duration) {
        let isCovered = !requests.isEmpty && requests.allSatisfy(Self.covers)
        refilled =
            isCovered ? max(refilled, now) + interval : min(refilled, now + interval * (Self.burst - 1))
    }

    func delay(at now: Duration, interval: Duration) -> Duration {
        min(max(refilled - now - interval * (Self.burst - 1), .zero), interval)
    }
}
