import CephCluster
import CephCommands
import CephCommon
import CephEncoding
import CephMessages
import ConsensusTypes
import MonitorStore
import NIOCore
import TestClusters
import Testing

@testable import Consensus
@testable import MonitorServices

/// All services of a new cluster, in a quorum that the test describes. Effects are only recorded, and nothing ticks or
/// commits until the test asks for it.
final class ServiceBench {
    /// Collects proposals and waiters, in place of Paxos.
    final class Channel: ProposalChannel {
        let state = PaxosState.active
        let lastCommitted: UInt64 = 0
        var proposals: [(changes: StoreTransaction, finisher: Waiters.Action)] = []
        var waiting: [Waiters.Action] = []

        func isReadable(_ version: UInt64) -> Bool { true }
        func waitForActive(_ action: @escaping Waiters.Action) { waiting.append(action) }
        func waitForReadable(_ action: @escaping Waiters.Action) { waiting.append(action) }
        func propose(_ transaction: StoreTransaction, finisher: @escaping Waiters.Action) {
            proposals.append((transaction, finisher))
        }
    }

    let environment: SteppedEnvironment
    let member: SoleMember
    let paxos = Channel()
    var effects: [ServiceEffect] = []
    private(set) lazy var context = ServiceContext(
        environment: environment, settings: member, quorum: member, paxos: paxos,
        scheduler: StubScheduler(environment)
    ) { [unowned self] effect in
        effects.append(effect)
        if case .monMapCommitted(let map) = effect { member.monmap = map }
    }
    private(set) lazy var services = ServiceSet(context: context, sessions: member, observations: member)

    /// - Parameter prepare: fills the store through a complete monitor, which then stops.
    init(
        _ release: CephRelease = .tentacle, _ settings: [String: String] = [:],
        prepare: (StubMonitor) throws -> Void = { _ in }
    ) throws {
        let (monitor, environment) = try StubMonitor.newCluster(
            options: MonitorOptions(settings), release: release)
        try prepare(monitor)
        monitor.shutDown()
        self.environment = environment
        member = try SoleMember(environment, options: monitor.options)
        try services.load()
        member.state = .leader
        services.activate()
        try commit()
        effects = []
    }

    /// Commits the pending state of a service, and of every other service whose proposal is due.
    func commit(_ service: (any PaxosService)? = nil) throws {
        service?.proposeNow()
        for due in services.all where due.mayPropose {
            due.propose(try due.encodeProposal(checkingCountersOf: []))
        }
        let round = paxos.proposals
        paxos.proposals = []
        var changes = CommittedChanges()
        for proposal in round {
            try environment.memory.apply(proposal.changes)
            try changes.note(proposal.changes, countersOf: Set(services.all.map(\.name)))
        }
        try #require(services.refresh(changes))
        for proposal in round { proposal.finisher(.ready) }
    }

    /// Writes to the store without a commit.
    func store(_ fill: (inout StoreTransaction) -> Void) throws {
        var transaction = StoreTransaction()
        fill(&transaction)
        try environment.memory.apply(transaction)
    }

    func addMonitor(_ name: String, at text: String) throws {
        let addresses = try #require(EntityAddressVector(text))
        _ = member.monmap.add(MonInfo(name: name, publicAddresses: addresses))
        try services.monMaps.createPending()
    }

    // MARK: Requests

    static func session(_ type: EntityType = .client) -> Session {
        let session = Session(connection: ConnectionID(1), name: EntityName(type, 0))
        session.caps = .allowAll
        session.isAuthenticated = true
        return session
    }

    static func request(_ message: any CephMessage, from sender: Session = session()) -> Request {
        Request(MessageEnvelope(message), session: sender, received: .zero)
    }

    func call(_ prefix: String, _ values: [String: CommandValue] = [:], input: ByteBuffer = ByteBuffer())
        throws -> CommandCall
    {
        let arguments = CommandArguments(prefix: prefix, values)
        let request = try #require(Request(arguments, input: input, session: Self.session(), done: { _ in }))
        return CommandCall(context: context, arguments: arguments, request: request)
    }

    /// Runs a command's handler, and leaves its changes pending.
    @discardableResult
    func begin(_ prefix: String, _ values: [String: CommandValue] = [:], input: ByteBuffer = ByteBuffer())
        throws -> RequestOutcome
    {
        let call = try call(prefix, values, input: input)
        let command = try #require(call.request.command?.command as? Command<ServiceSet>)
        return try command.handler(services, call)
    }

    /// Runs a command, and commits its changes.
    @discardableResult
    func ask(_ prefix: String, _ values: [String: CommandValue] = [:]) throws -> CommandReply {
        try Self.reply {
            let outcome = try begin(prefix, values)
            if case .propose = outcome {
                let command = try call(prefix).request.command?.command as? Command<ServiceSet>
                try commit(command?.service(services))
            }
            return outcome
        }
    }

    /// The reply of a command that neither waits nor is retried.
    static func reply(_ run: () throws -> RequestOutcome) throws -> CommandReply {
        do {
            switch try run() {
            case .reply(let reply), .propose(let reply, _): return reply
            case let other: return CommandReply(code: .min, status: "no reply: \(step(other))")
            }
        } catch let error as CommandError {
            return CommandReply(error)
        }
    }

    /// The name of an outcome's case.
    static func step(_ outcome: RequestOutcome) -> String {
        switch outcome {
        case .replied: "replied"
        case .later: "later"
        case .reply: "reply"
        case .propose: "propose"
        case .changed: "changed"
        case .forward: "forward"
        case .retry: "retry"
        }
    }

    // MARK: Effects

    /// Whether the service has asked for a proposal, now or after a delay.
    func wantsProposal(_ service: any PaxosService) -> Bool {
        service.isProposalDue || service.proposalTimer != nil
    }

    /// The messages of a type that went to sessions or to the leader.
    func sent<Message: CephMessage>(_ type: Message.Type) -> [Message] {
        effects.compactMap { effect -> Message? in
            switch effect {
            case .reply(let body, _), .push(let body, _), .sendToLeader(let body): body as? Message
            default: nil
            }
        }
    }

    var logged: [String] {
        effects.compactMap { if case .clusterLog(_, _, let text) = $0 { text } else { nil } }
    }

    var failures: [String] { effects.compactMap { if case .fail(let text) = $0 { text } else { nil } } }

    var writtenFiles: [String] {
        effects.compactMap { if case .writeFile(let name, let text) = $0 { "\(name): \(text)" } else { nil } }
    }
}
