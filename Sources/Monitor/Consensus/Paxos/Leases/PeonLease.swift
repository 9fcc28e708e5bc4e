import CephEncoding
import CephMessages

/// A peon's permission to serve reads. `Paxos+Lease.swift` explains the protocol.
struct PeonLease {
    /// The monotonic time at which the lease from a swift-ceph-mon leader expires.
    private(set) var end = Duration.zero
    /// The wall clock time at which the lease from a ceph-mon leader expires.
    private var wallClockEnd = UTime.zero
    private(set) var isFromCephMon = false
    private var oldestValidToken: UInt64 = 0
    /// The expiry time that identifies the round that was acknowledged last.
    private var lastAcknowledged = UTime.zero

    /// The lease length for a leader that states none.
    static func defaultLength(monLease: Duration) -> Duration { monLease * 9 / 10 }

    func isValid(at now: Duration, wallClock: @autoclosure () -> UTime) -> Bool {
        now < end || (isFromCephMon && wallClock() < wallClockEnd)
    }

    mutating func giveUp() { (end, wallClockEnd) = (.zero, .zero) }

    mutating func rejectTokens(before token: UInt64) { oldestValidToken = token }

    /// Extends the lease as a `lease` message allows. Returns false if the message has no valid token.
    /// - Parameter newestToken: the token for the current time.
    mutating func extend(by message: MMonPaxos, newestToken: UInt64, monLease: Duration) -> Bool {
        let token = message.uncommittedPN & ~Paxos.hasLengthBit
        isFromCephMon = token == 0
        if isFromCephMon {
            wallClockEnd = max(wallClockEnd, message.leaseTimestamp)
            return true
        }
        guard token > Paxos.noToken, token >= oldestValidToken, token <= newestToken else { return false }
        let length =
            message.leaseLength == 0 && token == message.uncommittedPN
            ? Self.defaultLength(monLease: monLease) : .nanoseconds(Int64(clamping: message.pn))
        end = max(end, .nanoseconds(Int64(clamping: token)) + min(length, monLease))
        return true
    }

    /// Whether a `lease` message needs an acknowledgement. A message that only returns a newer token for a round
    /// that was acknowledged before needs none.
    mutating func shouldAcknowledge(_ message: MMonPaxos) -> Bool {
        defer { lastAcknowledged = message.leaseTimestamp }
        return isFromCephMon || message.leaseTimestamp != lastAcknowledged
    }
}
