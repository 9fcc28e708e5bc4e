import CephEncoding
import CephMessages
import Foundation
import MonitorHarness
import NIOCore

/// A message of the table of who may send what, as it goes over the wire.
struct AccessMessage: Sendable, CustomStringConvertible {
    let body: UnknownMessage
    let description: String

    init(_ seed: MessageSeeds.Seed) {
        body = UnknownMessage(
            seed.kind.type, version: seed.version, compatible: seed.kind.compatVersion,
            front: ByteBuffer(bytes: seed.front), data: ByteBuffer(bytes: seed.data))
        description = "\(seed.kind)"
    }

    /// A command, which is a message like others.
    init(command: String) {
        let (front, version) = MMonCommand(fsid: PreparedCluster.fsid, command: [command]).encodedPayload()
        body = UnknownMessage(
            MMonCommand.type, version: version.version, compatible: version.compatible, front: front)
        description = command
    }

    /// Sends it as somebody does who comes for this alone, and waits until it was dealt with.
    /// - Returns: nil where the monitor lets nobody in.
    func send(as identity: DirectClient.Identity, to address: EntityAddress) async -> DirectClient? {
        guard let client = await DirectClient.connected(identity, to: address) else { return nil }
        // Whatever the opening brought is no answer.
        _ = client.takeAnswers()
        client.send(body)
        // A command that changes nothing is answered after that, but not to strangers and monitors.
        let isAnswered = identity.keyring != nil && identity.says != .mon
        _ = await client.command(
            #"{"prefix":"fsid"}"#, of: PreparedCluster.fsid,
            within: isAnswered ? .seconds(5) : .milliseconds(100))
        return client
    }

    /// The kind of an answer, and the result of a command.
    static func text(_ answer: any CephMessage) -> String {
        switch answer {
        case let ack as MMonCommandAck: "MMonCommandAck \(ack.result)"
        case let unknown as UnknownMessage: "message \(unknown.unknownType.rawValue)"
        default: "\(type(of: answer))"
        }
    }
}
