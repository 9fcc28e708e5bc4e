extension QuorumMember {
    /// Checks a safety invariant, also in production, and shuts the monitor down if it is violated.
    ///
    /// Most bugs in a monitor cause a wrong reply. A few lose data silently: two values under one version, two
    /// leaders in one epoch, or a committed version that disappears. A monitor that is about to violate such an
    /// invariant logs the reason and exits before it writes or sends anything. The other monitors then form a
    /// quorum without it, or wait. Both outcomes are recoverable, unlike committed history that has diverged.
    ///
    /// These checks never fail while the surrounding code is correct, and often repeat a condition that it has just tested.
    /// They guard against future changes to it.
    /// - Parameters:
    ///   - invariant: a statement of the invariant.
    ///   - found: a description of the actual state.
    /// - Returns: whether the caller may continue.
    package func require(_ holds: Bool, _ invariant: String, _ found: @autoclosure () -> String) -> Bool {
        if holds { return true }
        let reason = "\(invariant), but \(found()): the monitor exits to protect its store"
        if environment.shouldContinue(afterViolating: reason) { return true }
        fail(reason)
        return false
    }
}
