/// Keeps a monitor with an unreliable disk from leaving and joining the quorum in quick succession.
struct AbsenceBackoff {
    private static let shortest = Duration.seconds(5)
    private static let longest = Duration.seconds(600)
    /// Earlier absences are forgotten after this long without one.
    private static let memory = Duration.seconds(3600)

    /// How long the disk must be fast before the monitor returns. It doubles with each absence.
    private(set) var probation = shortest
    private var returned: Duration?
    private var earliestLeave = Duration.zero

    func mayLeave(at now: Duration) -> Bool { now >= earliestLeave }

    mutating func noteLeaving(at now: Duration) {
        let isRepeated = returned.map { now - $0 < Self.memory } ?? false
        probation = isRepeated ? min(probation * 2, Self.longest) : Self.shortest
    }

    /// - Parameter isNeeded: whether the monitor returns because the others have no working quorum. Its disk is
    ///   then still slow, but another absence might stop writes again, so it stays for at least a minute.
    mutating func noteReturning(at now: Duration, isNeeded: Bool) {
        returned = now
        if isNeeded { earliestLeave = now + probation * 12 }
    }
}
