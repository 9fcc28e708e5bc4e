import CephCluster
import CephCommands
import CephEncoding
import ConsensusTypes

/// Commands that change how monitors elect their leader.
struct MonElectionCommands: MonMapCommands {
    let service: MonMapService

    static let commands: [Command<MonMapService>] = [
        write("mon set election_strategy") { handler, call in
            let strategies: [String: MonMap.ElectionStrategy] = [
                "classic": .classic, "disallow": .disallow, "connectivity": .connectivity,
            ]
            try handler.requirePinging("changing election strategies")
            // Without connectivity scores, losing one site could bring down the other.
            guard !handler.pending.stretchModeEnabled else {
                throw CommandError(
                    .invalid,
                    "Stretch mode is enabled, so you cannot change the election strategy; please disable stretch mode"
                        + " first!")
            }
            let name = try call.arguments.required("strategy")
            guard let strategy = strategies[name] else {
                throw call.release >= .reef ? CommandError.plain(.invalid) : CommandError(.invalid, "")
            }
            guard strategy != handler.pending.strategy else {
                return unchanged(
                    call.release >= .squid ? "You are already in \(name) election strategy" : "")
            }
            handler.pending.strategy = strategy
            return .propose(CommandReply())
        },
        write("mon add disallowed_leader") { handler, call in
            let name = try handler.leaderCandidate(call.arguments)
            let known = handler.pending.disallowedLeaders
            guard !known.contains(name) else { return unchanged("mon.\(name) is already disallowed") }
            guard known.count != handler.pending.count - 1 else {
                throw CommandError(.invalid, "mon.\(name) is the only remaining allowed leader!")
            }
            handler.pending.disallowedLeaders.insert(name)
            return .propose(CommandReply())
        },
        write("mon rm disallowed_leader") { handler, call in
            let name = try handler.leaderCandidate(call.arguments)
            guard handler.pending.disallowedLeaders.remove(name) else {
                return unchanged("mon.\(name) is already allowed")
            }
            return .propose(CommandReply())
        },
    ]

    private func requirePinging(_ what: String) throws {
        guard context.quorum.terms.monFeatures.contains(.electorPinging) else {
            throw CommandError(.notSupported, "Not all monitors support \(what); please upgrade first!")
        }
    }

    private func leaderCandidate(_ arguments: CommandArguments) throws -> String {
        try requirePinging("changing election strategies")
        guard pending.strategy == .disallow || pending.strategy == .connectivity else {
            throw CommandError(.invalid, "You cannot disallow monitors in your current election mode")
        }
        let name = try arguments.required("name")
        try service.requireMember(name)
        return name
    }
}
