import CephEncoding
import Consensus
import ConsensusTypes
import DequeModule
import MonitorServices

/// The senders whose messages need not wait for postponed work.
package enum AdmittedSenders { case all, allButOSDs, monitors }

/// Runs turns. A turn handles one input and all the work that follows from it immediately.
///
/// One commit can wake thousands of requests. After ``slice``, the remaining work is postponed, so that the messages of other
/// monitors are handled in between. The environment holds back other messages meanwhile (``Monitor/admittedSenders``), which
/// keeps each sender's requests in order.
final class TurnRunner: MonitorComponent {
    private static let slice = Duration.milliseconds(15)
    /// A turn with this many steps feeds itself, and would never end. A step is a retry, or the actions of one phase.
    private static let mostSteps = 200_000

    unowned let monitor: Monitor
    private var isInTurn = false
    private var steps = 0
    private var durations = LongestTurn()
    /// Requests that were waiting and are due for another attempt. Bounded by the senders' budgets (`MemoryBudget`).
    private var retries = Deque<Request>()
    private var postponedRetries = Deque<Request>()
    /// Thousands of OSDs can queue more than a beacon's grace of work, so nobody else waits for these.
    private var postponedOSDRetries = Deque<Request>()
    private var postponedActions = Deque<() -> Void>()
    private var isResumeScheduled = false
    private var mustSortRetries = false
    private var profile = TurnProfile(at: .zero)
    /// The actions to run at the end of the turn, by phase.
    private var endOfTurn = [[() -> Void]](repeating: [], count: TurnPhase.allCases.count)

    init(monitor: Monitor) { self.monitor = monitor }

    var longest: Duration { durations.value(at: environment.monotonicTime) }

    func run(_ body: () -> Void) {
        guard !isInTurn else { return body() }
        isInTurn = true
        steps = 0
        let environment = environment
        profile = TurnProfile(at: environment.monotonicTime)
        body()
        while takeStep(), runNext() {}
        if steps > Self.mostSteps {
            let found = "one has taken \(Self.mostSteps) steps"
            _ = monitor.member.require(SafetyInvariant("every turn ends", holds: false, found: found))
        }
        isInTurn = false
        finish(at: environment.monotonicTime)
    }

    /// - Returns: false if the turn must be cut off.
    private func takeStep() -> Bool {
        steps += 1
        return steps <= Self.mostSteps
    }

    private func finish(at now: Duration) {
        durations.note(from: profile.began, to: now)
        if now - profile.began > .milliseconds(50) {
            profile.begin(.event, at: now)
            let total = (now - profile.began).inMilliseconds
            let longest = profile.longest
            environment.log(
                total > 200 ? 1 : 2, .mon,
                "long turn: \(total) ms, including \(longest.time.inMilliseconds) ms for \(longest.part)")
        }
        guard admittedSenders != .all, !isResumeScheduled else { return }
        isResumeScheduled = true
        _ = schedule(after: .zero) { [self] in resume() }
    }

    private func resume() {
        isResumeScheduled = false
        guard monitor.state != .shutdown else { return }
        begin(.step("replies and maps", of: "an earlier commit"))
        while !isOverdue, let action = postponedActions.popFirst() { action() }
        postponeRetries()
        dispatchForOneSlice { postponedRetries.popFirst() }
        dispatchForOneSlice { postponedOSDRetries.popFirst() }
    }

    var admittedSenders: AdmittedSenders {
        guard monitor.state != .shutdown else { return .all }
        guard postponedRetries.isEmpty, postponedActions.isEmpty else { return .monitors }
        return postponedOSDRetries.isEmpty ? .all : .allButOSDs
    }

    private var isOverdue: Bool { isInTurn && environment.monotonicTime - profile.began > Self.slice }

    /// Names the work that follows, for the log line about a long turn.
    func begin(_ part: TurnProfile.Part) { profile.begin(part, at: environment.monotonicTime) }

    /// Runs `action` now, or in a later turn if this one has been long.
    func runOrPostpone(_ action: @escaping () -> Void) {
        if isOverdue || !postponedActions.isEmpty { postponedActions.append(action) } else { action() }
    }

    /// Retries get a slice of their own. A peon may lose its lease right after this turn, so a long commit must not use up
    /// their time.
    private func dispatchForOneSlice(_ next: () -> Request?) {
        let end = environment.monotonicTime + Self.slice
        while environment.monotonicTime <= end, takeStep(), let request = next() {
            MessageDispatcher(monitor: monitor).dispatch(request)
        }
    }

    private func postponeRetries() {
        // These requests were tried before the postponed ones, and so arrived earlier.
        while let request = retries.popLast() {
            if request.session.name.type == .osd {
                postponedOSDRetries.prepend(request)
            } else {
                postponedRetries.prepend(request)
            }
        }
    }

    /// Makes the reports of daemons that this turn wakes run in the order of their arrival. During an election they wait for
    /// different events. Commands are ordered by ``WriteQueues``.
    func restoreOrderOfArrival() { mustSortRetries = true }

    private func runNext() -> Bool {
        if mustSortRetries {
            retries.sort { $0.received < $1.received }
            mustSortRetries = false
        }
        if !retries.isEmpty {
            dispatchForOneSlice { retries.popFirst() }
            postponeRetries()
        }
        guard let phase = endOfTurn.firstIndex(where: { !$0.isEmpty }) else { return false }
        let actions = endOfTurn[phase]
        endOfTurn[phase] = []
        for action in actions { action() }
        return true
    }

    func atEndOfTurn(_ phase: TurnPhase, _ action: @escaping () -> Void) {
        endOfTurn[phase.rawValue].append(action)
        if !isInTurn { run {} }
    }

    func retry(_ request: Request) {
        retries.append(request)
        if !isInTurn { run {} }
    }
}

extension TurnRunner: ServiceScheduler {
    var currentRequest: Request? { monitor.gate.currentRequest }

    func schedule(after delay: Duration, _ action: @escaping () -> Void) -> TimerID {
        environment.schedule(after: delay) { [monitor] in monitor.turn(action) }
    }

    func cancel(_ timer: TimerID) { environment.cancel(timer) }

    func compute<Result: Sendable>(
        _ work: @escaping @Sendable () -> Result, completion: @escaping (Result) -> Void
    ) {
        environment.compute(work) { [monitor] result in
            if monitor.state != .shutdown { monitor.turn { completion(result) } }
        }
    }

    func resume(_ request: Request, _ handle: () throws -> RequestOutcome) {
        monitor.settle(request, nil, handle)
    }
}

extension Monitor {
    /// Handles one input to completion. Every callback from the environment goes through this method.
    package func turn(_ body: () -> Void) { turns.run(body) }

    /// Whose messages may be passed in now, given the work that earlier turns have left.
    package var admittedSenders: AdmittedSenders { turns.admittedSenders }

    /// The duration of the longest turn in the last one to two minutes.
    package var longestTurn: Duration { turns.longest }

    /// Runs `action` when the requests of this turn are done. Starts a turn if none is running.
    package func atEndOfTurn(_ phase: TurnPhase, _ action: @escaping () -> Void) {
        turns.atEndOfTurn(phase, action)
    }

    /// Queues a waiting request for another attempt, after the requests that are already queued.
    package func redispatch(_ request: Request) {
        writeQueues.takeBack(request)
        turns.retry(request)
    }
}
