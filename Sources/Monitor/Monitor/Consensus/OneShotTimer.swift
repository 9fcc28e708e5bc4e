/// A timer that runs its action as a turn of its own, and can be restarted or cancelled.
final class OneShotTimer {
    private unowned let host: any ConsensusHost
    private var id: TimerID?

    init(_ host: any ConsensusHost) { self.host = host }

    var isRunning: Bool { id != nil }

    /// Starts the timer, and cancels the previous action if it has not run yet.
    func start(after delay: Duration, _ action: @escaping () -> Void) {
        cancel()
        id = host.environment.schedule(after: delay) { [self, host] in
            id = nil
            host.turn(action)
        }
    }

    func cancel() {
        if let id { host.environment.cancel(id) }
        id = nil
    }
}
