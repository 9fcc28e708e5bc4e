/// A turn handles one input and all the work that follows from it immediately.
extension Monitor {
    /// The phases that run after a turn's requests, in this order.
    enum TurnPhase: Int, CaseIterable {
        /// Services encode their pending states; Paxos opens a round.
        case encode, propose
        /// A peon handles the leader's messages that it held during a write.
        case follow
        /// Updates are sent to subscribers.
        case publish
    }

    /// Handles one input to completion. Every callback from the environment goes through this method.
    public func turn(_ body: () -> Void) {
        guard !isInTurn else { return body() }
        isInTurn = true
        let began = environment.monotonicTime
        defer {
            isInTurn = false
            turnTimes.note(from: began, to: environment.monotonicTime)
        }
        body()
        while runOneOfTurn() {}
    }

    private func runOneOfTurn() -> Bool {
        if let request = redispatches.popFirst() {
            dispatch(request)
            return true
        }
        guard let phase = endOfTurn.firstIndex(where: { !$0.isEmpty }) else { return false }
        let actions = endOfTurn[phase]
        endOfTurn[phase] = []
        for action in actions { action() }
        return true
    }

    /// Runs `action` as a turn of its own, once `delay` has passed.
    func schedule(after delay: Duration, _ action: @escaping () -> Void) -> TimerID {
        environment.schedule(after: delay) { [self] in turn(action) }
    }

    /// Runs `action` when the requests of this turn are done. Starts a turn if none is running.
    func atEndOfTurn(_ phase: TurnPhase, _ action: @escaping () -> Void) {
        endOfTurn[phase.rawValue].append(action)
        if !isInTurn { turn {} }
    }

    /// Queues a waiting request for another attempt, after the requests that are already queued.
    func redispatch(_ request: Request) {
        redispatches.append(request)
        if !isInTurn { turn {} }
    }
}
