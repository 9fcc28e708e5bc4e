import CephEncoding
import CephMessages
import Foundation
import MonitorHarness
import NIOCore

/// An encoded message from the access control table.
struct AccessMessage: Sendable, CustomStringConvertible {
    let body: UnknownMessage
    let description: String

    init(_ seed: MessageSeeds.Seed) {
        body = UnknownMessage(
            seed.kind.type, version: seed.version, compatible: seed.kind.compatVersion,
            front: ByteBuffer(bytes: seed.front), data: ByteBuffer(bytes: seed.data))
        description = "\(seed.kind)"
    }

    /// Creates a command message.
    init(command: String) {
        let (front, version) = MMonCommand(fsid: PreparedCluster.fsid, command: [command]).encodedPayload()
        body = UnknownMessage(
            MMonCommand.type, version: version.version, compatible: version.compatible, front: front)
        description = command
    }

    /// Connects, sends the message, and waits until the monitor has handled it.
    /// - Returns: nil if the monitor rejects the connection.
    func send(as identity: DirectClient.Identity, to address: EntityAddress) async -> DirectClient? {
        guard let client = await DirectClient.connected(identity, to: address) else { return nil }
        // Discard the messages that arrived while the session opened.
        _ = client.takeAnswers()
        client.send(body)
        // The reply to a read-only command shows that the message was handled. Unauthenticated peers and
        // monitors get no such reply.
        let isAnswered = identity.keyring != nil && identity.says != .mon
        _ = await client.command(
            #"{"prefix":"fsid"}"#, of: PreparedCluster.fsid,
            within: isAnswered ? .seconds(5) : .milliseconds(100))
        return client
    }

    /// Describes a reply by its type and, for a command, its result.
    static func text(_ answer: any CephMessage) -> String {
        switch answer {
        case let ack as MMonCommandAck: "MMonCommandAck \(ack.result)"
        case let unknown as UnknownMessage: "message \(unknown.unknownType.rawValue)"
        default: "\(type(of: answer))"
        }
    }
}
