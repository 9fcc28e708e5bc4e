import CephCluster
import CephCommands
import CephEncoding
import CephMessages
import Consensus
import ConsensusTypes
import MonitorStore
import TestClusters
import Testing

@testable import MonitorServices

/// One service on a store of its own. No other service exists, and its effects are only recorded.
final class LoneService<Service: PaxosService> {
    let environment = SteppedEnvironment()
    let member: SoleMember
    private(set) var effects: [ServiceEffect] = []
    private let make: (ServiceContext) -> Service
    private lazy var scheduler = StubScheduler(environment)
    private(set) lazy var service = make(
        ServiceContext(
            environment: environment, settings: member, quorum: member,
            paxos: DirectCommits(environment, scheduler), scheduler: scheduler
        ) { [unowned self] effect in
            effects.append(effect)
            if case .monMapCommitted(let map) = effect { member.monmap = map }
        })

    init(as state: MemberState, _ make: @escaping (ServiceContext) -> Service) throws {
        var map = MonMap()
        map.minMonRelease = .tentacle
        _ = map.add(
            MonInfo(name: "a", publicAddresses: try #require(EntityAddressVector("v2:127.0.0.1:3300/0"))))
        try environment.memory.apply(MonitorMkfs(monmap: map, keyring: nil).transaction)
        member = try SoleMember(environment, options: MonitorOptions())
        member.state = state
        self.make = make
    }

    /// Returns the transaction that the service would propose after a change of its pending state.
    func transaction(after change: () throws -> Void) throws -> StoreTransaction {
        try service.createPending()
        service.hasPending = true
        defer { service.hasPending = false }
        try change()
        return try service.encodeProposal(checkingCountersOf: [service.name])
    }

    func apply(_ transaction: StoreTransaction) throws {
        try environment.memory.apply(transaction)
        var changes = CommittedChanges()
        try changes.note(transaction, countersOf: [service.name])
        service.context.health.apply(changes)
        try service.refresh(changes)
    }

    @discardableResult
    func run(_ prefix: String, _ values: [String: CommandValue] = [:]) throws -> RequestOutcome {
        let arguments = CommandArguments(prefix: prefix, values)
        let request = try #require(Request(arguments, session: session(.client), done: { _ in }))
        let command = try #require(Service.commands.first { $0.prefix == prefix })
        let call = CommandCall(context: service.context, arguments: arguments, request: request)
        guard command.kind == .write else { return try command.handler(service, call) }
        return try service.change(request) { try command.handler(service, call) }
    }

    /// The output of a command that replies at once.
    func output(_ prefix: String, _ values: [String: CommandValue] = [:]) throws -> String? {
        guard case .reply(let reply) = try run(prefix, values) else { return nil }
        return reply.output.cephText
    }

    func receive(_ message: any CephMessage, from type: EntityType) throws {
        let request = Request(MessageEnvelope(message), session: session(type), received: .zero)
        if try !service.preprocess(request) {
            _ = try service.change(request) { try service.prepare(request) }
        }
    }

    private func session(_ type: EntityType) -> Session {
        let session = Session(connection: ConnectionID(1), name: EntityName(type, 0))
        session.caps = .allowAll
        return session
    }
}
