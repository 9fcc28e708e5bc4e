import Messenger
import NIOConcurrencyHelpers
import NIOCore
import SystemSupport

/// A closed-loop load: each client has its own connection, and waits for a reply before it sends the next command.
final class ClusterLoad: Sendable {
    struct Plan: Sendable {
        var clients = 1
        var commands = 1000
        /// The duration of the run. Overrides `commands`.
        var seconds: Int?
        var valueSize = 128
        /// `config-key` or `log`.
        var operation = "config-key"
        /// The percentage of commands that only read.
        var readPercent = 0
    }

    private struct State {
        var result: BenchResult
        var remaining: Int
        var running: Int
        var end: ContinuousClock.Instant?
        var failure: (any Error)?
        var roundBegan = ContinuousClock.now

        mutating func endRound(at now: ContinuousClock.Instant) {
            result.endRound(after: now - roundBegan)
            roundBegan = now
        }
    }

    private let plan: Plan
    private let value: String
    private let state: NIOLockedValueBox<State>

    init(_ plan: Plan) {
        self.plan = plan
        value = String(repeating: "v", count: plan.valueSize)
        let name = plan.clients == 1 ? "1 client" : "\(plan.clients) clients"
        state = NIOLockedValueBox(
            State(
                result: BenchResult(name: name, proposers: plan.clients), remaining: plan.commands,
                running: plan.clients))
    }

    /// Runs the plan, and returns the latency of every command.
    func run(_ clients: [MonClient]) async throws -> BenchResult {
        let began = ContinuousClock.now
        state.withLockedValue { $0.roundBegan = began }
        if let seconds = plan.seconds {
            state.withLockedValue {
                $0.remaining = 1_000_000_000
                $0.end = began + .seconds(seconds)
            }
        }
        await withCheckedContinuation { (done: CheckedContinuation<Void, Never>) in
            for (number, client) in clients.enumerated() { next(number, client, done) }
        }
        return try state.withLockedValue { state in
            if let failure = state.failure { throw failure }
            state.endRound(at: .now)
            return state.result
        }
    }

    /// The load goes on from one round to the next, so that many clients stay busy.
    private func record(_ latency: Duration, at now: ContinuousClock.Instant, in state: inout State) {
        state.result.record(latency)
        let round = state.result.rounds.count + 1
        let isOver =
            plan.seconds.map { now - state.roundBegan >= .seconds($0) / BenchResult.roundCount }
            ?? (state.result.count >= plan.commands * round / BenchResult.roundCount)
        if isOver, round < BenchResult.roundCount { state.endRound(at: now) }
    }

    private func next(_ number: Int, _ client: MonClient, _ done: CheckedContinuation<Void, Never>) {
        let turn = state.withLockedValue { state -> Int? in
            let isOver = state.end.map { ContinuousClock.now >= $0 } ?? (state.remaining == 0)
            guard !isOver, state.failure == nil, !DeferredStop.isPending else { return nil }
            state.remaining -= 1
            return state.remaining
        }
        guard let turn else {
            let isLast = state.withLockedValue { state in
                state.running -= 1
                return state.running == 0
            }
            if isLast { done.resume() }
            return
        }
        let started = ContinuousClock.now
        client.command(json(number, turn)) { [self] outcome in
            let now = ContinuousClock.now
            state.withLockedValue { state in
                switch outcome {
                case .success(let reply) where reply.code == 0: record(now - started, at: now, in: &state)
                case .success(let reply): state.failure = BenchError("\(reply.status) (\(reply.code))")
                case .failure(let error): state.failure = error
                }
            }
            next(number, client, done)
        }
    }

    private func json(_ client: Int, _ turn: Int) -> String {
        // Reads are spread evenly and deterministically over the run.
        if (turn &* 37) % 100 < plan.readPercent { return #"{"prefix":"mon dump","format":"json"}"# }
        if plan.operation == "log" { return #"{"prefix":"log","logtext":["monbench \#(client) \#(turn)"]}"# }
        return #"{"prefix":"config-key set","key":"monbench/\#(client)/\#(turn % 100)","val":"\#(value)"}"#
    }
}
