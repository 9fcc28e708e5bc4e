import CephCluster
import CephCommands
import CephEncoding
import CephMessages
import Consensus
import ConsensusTypes
import MonitorServices
import NIOCore
import StoreModel
import Testing

/// A monitor, or a stand-in for one, whose services run in a ``SteppedEnvironment``.
package protocol SteppedMonitor: MonitorSettings {
    var services: ServiceSet { get }
    var steppedEnvironment: SteppedEnvironment { get throws }

    /// Starts `mon.a` on the environment's store.
    static func started(in environment: SteppedEnvironment, options: MonitorOptions) throws -> Self
    func sessionOpened(_ session: Session)
    func deliver(_ message: MessageEnvelope, on connection: ConnectionID)
    func execute(
        _ arguments: CommandArguments, input: ByteBuffer, session: Session,
        done: @escaping (CommandReply) -> Void)
}

extension SteppedMonitor {
    /// Creates and starts a one-monitor cluster, and commits its initial maps.
    package static func newCluster(
        options: MonitorOptions = MonitorOptions(), release: CephRelease = .unknown
    ) throws -> (Self, SteppedEnvironment) {
        let environment = SteppedEnvironment()
        var map = MonMap()
        map.fsid = CephUUID(high: 0x0123_4567_89ab_cdef, low: 0xfedc_ba98_7654_3210)
        let addresses =
            EntityAddressVector("[v2:127.0.0.1:3300/0,v1:127.0.0.1:6789/0]") ?? EntityAddressVector()
        map.minMonRelease = release
        _ = map.add(MonInfo(name: "a", publicAddresses: addresses))
        let keyring = "[mon.]\n\tkey = AQA2gwFrhBYdBRAA7zbzgBrGJdMSMhBgMuGtyA==\n\tcaps mon = \"allow *\"\n"
        let mkfs = MonitorMkfs(monmap: map, keyring: ByteBuffer(cephText: keyring))
        try environment.memory.apply(mkfs.transaction)
        return (try started(in: environment, options: options), environment)
    }

    /// Runs a command as an administrator. Completes writes and advances the clock, by up to a minute, until
    /// the reply arrives.
    package func ask(
        _ prefix: String, _ arguments: [String: CommandValue] = [:], input: ByteBuffer = ByteBuffer()
    )
        throws
        -> CommandReply
    {
        try ask(CommandArguments(prefix: prefix, arguments), input: input)
    }

    /// Runs a command that has to succeed, and returns its status.
    @discardableResult
    package func run(
        _ prefix: String, _ arguments: [String: CommandValue] = [:],
        sourceLocation: SourceLocation = #_sourceLocation
    ) throws -> String {
        let reply = try ask(prefix, arguments)
        try #require(reply.code == 0, "\(prefix): \(reply.status)", sourceLocation: sourceLocation)
        return reply.status
    }

    /// Runs a command given as JSON, as clients send it.
    package func ask(json: String, input: ByteBuffer = ByteBuffer()) throws -> CommandReply {
        try ask(CommandArguments(json: [json]), input: input)
    }

    package func ask(
        _ arguments: CommandArguments, input: ByteBuffer = ByteBuffer(),
        as name: AuthEntityName = AuthEntityName(.client, "admin")
    ) throws -> CommandReply {
        let session = Session(connection: ConnectionID(.max), name: EntityName(.client, 0))
        session.authName = name
        session.caps = .allowAll
        var answer: CommandReply?
        execute(arguments, input: input, session: session) { answer = $0 }
        let environment = try steppedEnvironment
        try environment.completeWrites()
        for _ in 0..<600 where answer == nil { try environment.advance(by: .milliseconds(100)) }
        guard let answer else {
            throw CommandError(.timedOut, "\(arguments.prefix): no reply within a minute")
        }
        return answer
    }
}
