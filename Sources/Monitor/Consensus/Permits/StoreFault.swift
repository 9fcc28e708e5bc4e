import CephCluster
import ConsensusTypes
import StoreModel

/// An unreadable part of the store that the monitor has not needed: a compaction, a scrub, a peer's copy or the start has met it.
///
/// Corruption never passes, so the store is replaced as soon as the quorum permits it. An I/O error says nothing about the data.
/// The store is then read again at growing intervals, and is replaced only if the error lasts.
package final class StoreFault: MemberComponent {
    /// Three attempts take about as long as the kernel needs to reset a disk's link.
    private static let attemptsBeforeRepair = 3
    private static let shortestDelay = Duration.seconds(5)
    private static let longestDelay = Duration.seconds(3600)
    /// The reading stops after this many bytes, to see whether the monitor still runs.
    private static let bytesPerSlice = 16 << 20

    unowned let member: QuorumMember
    private let repair: PlannedRepair
    private var readError: StoreError?
    /// The activities whose failure is in the cluster log. A peer may repeat its request many times a second, and each
    /// line would be a commit.
    private var reported: Set<String> = []
    private var failedAttempts = 0
    private var isAttempting = false
    /// Whether the last attempt has read the whole store, although it could not compact it.
    private var isReadableAgain = false
    /// The delay also grows after a success, so that a disk that fails again and again is not read all the time.
    private var delay = StoreFault.shortestDelay
    private var nextAttempt = Duration.zero

    init(member: QuorumMember, repair: PlannedRepair) {
        self.member = member
        self.repair = repair
    }

    /// The error, or the one that proves corruption if there are several; nil if the store has no known fault.
    package var error: StoreError? {
        let errors = [awaitsCompaction ? nil : environment.compactionFault, readError].compactMap(\.self)
        return errors.first(where: \.provesCorruption) ?? errors.first
    }

    /// Whether a read error has passed, but compactions stay off until the disk has space for one of the whole store.
    package var awaitsCompaction: Bool {
        isReadableAgain && environment.compactionFault?.provesCorruption == false
    }

    /// Records that a read has failed.
    /// - Parameter activity: completes "cannot …" in the cluster log; nil for no line.
    package func note(_ error: any Error, failingTo activity: String? = nil) {
        if let activity { report(error, failingTo: activity) }
        if readError?.provesCorruption != true {
            // Any other error means that a value is missing or cannot be decoded.
            readError = error as? StoreError ?? StoreError(.corruption, "\(error)")
        }
        if needsRepair { repair.plan(.partlyUnreadable) }
    }

    /// Reads the store again without waiting, if it has had an I/O error.
    package func tryAgainNow() {
        nextAttempt = environment.monotonicTime
        tick()
    }

    func tick() {
        if let fault = environment.compactionFault { report(fault, failingTo: "compact its store") }
        guard let error = error ?? environment.compactionFault else { return endFault() }
        if needsRepair { repair.want(.partlyUnreadable) }
        if !error.provesCorruption, !isAttempting, environment.monotonicTime >= nextAttempt { attempt() }
    }

    private var needsRepair: Bool {
        error?.provesCorruption == true || failedAttempts >= Self.attemptsBeforeRepair
    }

    private func report(_ error: any Error, failingTo activity: String) {
        guard reported.insert(activity).inserted else { return }
        member.clusterLog(.error, "mon.\(member.name) cannot \(activity): \(error)")
    }

    private func endFault() {
        guard error == nil, !awaitsCompaction else { return }
        isReadableAgain = false
        if failedAttempts > 0 { repair.cancel(.partlyUnreadable) }
        reported = []
        failedAttempts = 0
    }

    // MARK: Another attempt

    /// Reads everything before it compacts, because a compaction that fails has written its tables in vain.
    private func attempt() {
        if environment.monotonicTime - nextAttempt > Self.longestDelay { delay = Self.shortestDelay }
        isAttempting = true
        do {
            readSlice(from: try environment.storeForCopies.makeCursor(), isFirst: true)
        } catch {
            finishAttempt(after: error)
        }
    }

    private func readSlice(from cursor: any StoreCursor, isFirst: Bool) {
        environment.read(from: cursor) { cursor in
            if isFirst { try cursor.seekToFirst() }
            var bytes = 0
            while cursor.isValid, bytes < Self.bytesPerSlice {
                bytes += cursor.rawKey.count + cursor.rawValue.count
                try cursor.next()
            }
            return cursor.isValid
        } completion: { [self, member] result in
            guard member.state != .shutdown else { return }
            member.turn {
                switch result {
                case .success(true): readSlice(from: cursor, isFirst: false)
                case .success(false): resumeCompactions()
                case .failure(let error): finishAttempt(after: error)
                }
            }
        }
    }

    private func resumeCompactions() {
        if readError?.provesCorruption == false { readError = nil }
        guard environment.compactionFault != nil else { return finishAttempt(after: nil) }
        environment.compact(prefixes: nil) { [self, member] error in
            guard member.state != .shutdown else { return }
            member.turn { finishAttempt(after: error) }
        }
    }

    private func finishAttempt(after failure: (any Error)?) {
        isAttempting = false
        nextAttempt = environment.monotonicTime + delay
        delay = min(delay * 2, Self.longestDelay)
        let error = failure as? StoreError
        isReadableAgain = error?.isOutOfSpace == true
        if self.error == nil {
            failedAttempts = 0
            repair.cancel(.partlyUnreadable)
        }
        guard let failure else {
            member.clusterLog(.info, "mon.\(member.name) has read all of its store again without an error")
            return endFault()
        }
        environment.log(0, .mon, "another attempt on the store has failed: \(failure)")
        // A lack of space or of descriptors is no reason to replace the store.
        guard let error, error.meansLostData else { return }
        failedAttempts += 1
        if error.provesCorruption { note(error) }
    }
}
