import DequeModule

/// Runs turns. A turn handles one input and all the work that follows from it immediately.
final class TurnRunner: MonitorComponent {
    unowned let monitor: Monitor
    private var isInTurn = false
    private var durations = LongestTurn()
    /// Requests that were waiting and are due for another attempt.
    private var retries = Deque<Request>()
    /// The actions to run at the end of the turn, by phase.
    private var endOfTurn = [[() -> Void]](repeating: [], count: TurnPhase.allCases.count)

    init(monitor: Monitor) { self.monitor = monitor }

    var longest: Duration { durations.value(at: environment.monotonicTime) }

    func run(_ body: () -> Void) {
        guard !isInTurn else { return body() }
        isInTurn = true
        let environment = environment
        let began = environment.monotonicTime
        body()
        while runNext() {}
        isInTurn = false
        durations.note(from: began, to: environment.monotonicTime)
    }

    private func runNext() -> Bool {
        if let request = retries.popFirst() {
            MessageDispatcher(monitor: monitor).dispatch(request)
            return true
        }
        guard let phase = endOfTurn.firstIndex(where: { !$0.isEmpty }) else { return false }
        let actions = endOfTurn[phase]
        endOfTurn[phase] = []
        for action in actions { action() }
        return true
    }

    func add(_ action: @escaping () -> Void, to phase: TurnPhase) {
        endOfTurn[phase.rawValue].append(action)
        if !isInTurn { run {} }
    }

    func retry(_ request: Request) {
        retries.append(request)
        if !isInTurn { run {} }
    }
}

extension Monitor {
    /// Handles one input to completion. Every callback from the environment goes through this method.
    public func turn(_ body: () -> Void) { turns.run(body) }

    /// The duration of the longest turn in the last one to two minutes.
    public var longestTurn: Duration { turns.longest }

    /// Runs `action` as a turn of its own, once `delay` has passed.
    func schedule(after delay: Duration, _ action: @escaping () -> Void) -> TimerID {
        environment.schedule(after: delay) { [self] in turn(action) }
    }

    /// Runs `action` when the requests of this turn are done. Starts a turn if none is running.
    package func atEndOfTurn(_ phase: TurnPhase, _ action: @escaping () -> Void) {
        turns.add(action, to: phase)
    }

    /// Queues a waiting request for another attempt, after the requests that are already queued.
    func redispatch(_ request: Request) { turns.retry(request) }
}
