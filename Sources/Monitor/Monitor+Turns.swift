/// One input, and all that follows from it at once.
extension Monitor {
    /// The steps after the requests of a turn, in this order.
    enum TurnPhase: Int, CaseIterable {
        /// Services encode their pending states; Paxos opens a round.
        case encode, propose
        /// A peon goes on with what its leader has sent meanwhile.
        case follow
        /// Subscribers are told.
        case publish
    }

    /// Runs one input to its end. Every callback of the environment comes through here.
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

    /// Runs `action` when the requests of this turn are done. Outside a turn, it makes one.
    func atEndOfTurn(_ phase: TurnPhase, _ action: @escaping () -> Void) {
        endOfTurn[phase.rawValue].append(action)
        if !isInTurn { turn {} }
    }

    /// Queues a request that has waited for another try, after those that are queued already.
    func redispatch(_ request: Request) {
        redispatches.append(request)
        if !isInTurn { turn {} }
    }
}
