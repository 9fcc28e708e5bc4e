import CephCluster
import CephEncoding
import CephMessages
import Foundation
import NIOCore
import TestSupport
import Testing

/// Compares constructed messages with the bytes that Ceph 16.2.15's library re-encoded them to
/// (`composed/NUMBER-KIND`), and with its printed output (`composed.txt`). `COMPOSED_MESSAGES` names a
/// directory to write the messages to, for regenerating those fixtures.
@Suite struct ComposedMessageTests {
    static let directory = "\(Fixtures.directory)/messages"

    static var named: [(name: String, message: any CephMessage)] {
        ComposedMessages.all.enumerated().map { ("\($0)-\(type(of: $1))", $1) }
    }

    @Test func `Constructed messages encode to the same bytes as in Ceph`() throws {
        for (name, message) in Self.named {
            var encoder = CephEncoder()
            EmbeddedMessage(MessageEnvelope(message, tid: 7)).encode(into: &encoder, features: .all)
            if let out = ProcessInfo.processInfo.environment["COMPOSED_MESSAGES"] {
                try Data(encoder.buffer.byteArray).write(to: URL(fileURLWithPath: "\(out)/\(name)"))
                continue
            }
            let expected = try ByteBuffer(file: "\(Self.directory)/composed/\(name)")
            #expect(encoder.buffer == expected, "\(name)")
        }
    }

    @Test func `Constructed messages are printed as Ceph prints them`() throws {
        let printed = try PrintedTexts("\(Self.directory)/composed.txt")
        for (name, message) in Self.named {
            #expect("\(EmbeddedMessage(MessageEnvelope(message, tid: 7)))" == printed[name], "\(name)")
        }
    }

    @Test func `Every message type is recorded or constructed`() throws {
        var seen = Set(ComposedMessages.all.map { "\(type(of: $0))" })
        seen.formUnion(try files(in: "\(Self.directory)/recorded"))
        // Only peons of 17.2 and later send this, directly to their leader, so no recording has it.
        seen.insert("MMonUsedPendingKeys")
        let missing = MessageCatalog.all.map { "\($0)" }.filter { !seen.contains($0) }
        #expect(missing.isEmpty)
    }

    @Test func `Used pending keys round-trip to the leader`() throws {
        let name = try #require(AuthEntityName("client.x"))
        let message = MMonUsedPendingKeys(keys: [name: CryptoKey(aes: (1, 2), created: .zero)])
        let (front, version) = message.encodedPayload()
        let copy = try MessageCatalog.decode(
            type: message.messageType, version: version.version, compatible: version.compatible,
            front: front, data: ByteBuffer())
        #expect(copy as? MMonUsedPendingKeys == message)
    }

    @Test func `No two message types have the same number`() {
        #expect(Set(MessageCatalog.all.map { $0.type }).count == MessageCatalog.all.count)
    }

    @Test func `A message of an unknown type is kept as received`() throws {
        let front = ByteBuffer(bytes: [1, 2, 3])
        let message = try MessageCatalog.decode(
            type: MessageType(70), version: 5, compatible: 4, front: front, data: ByteBuffer(bytes: [9]))
        #expect(message.messageType == MessageType(70))
        #expect(message.encodedPayload().front == front)
        #expect(message.encodedPayload().version == MessageVersion(version: 5, compatible: 4))
        #expect(message.data == ByteBuffer(bytes: [9]))
    }

    @Test func `A message that needs a newer decoder is rejected with its name`() {
        #expect {
            try MessageCatalog.decode(type: .monPaxos, version: 9, compatible: 5, front: ByteBuffer())
        } throws: {
            "\($0)" == "MMonPaxos: at byte 0: version 9 needs a reader of version 5, this one knows up to 4"
        }
    }

    @Test func `Forwarded messages are not nested`() throws {
        let inner = MForward(message: EmbeddedMessage(MessageEnvelope(MPing())))
        let (front, version) = MForward(message: EmbeddedMessage(MessageEnvelope(inner))).encodedPayload()
        #expect {
            try MessageCatalog.decode(type: .forward, version: version.version, front: front)
        } throws: {
            "\($0)".contains("forwarded messages cannot be nested")
        }
    }

    @Test func `A trace does not reveal the value of an option`() {
        let secret = MMonCommand(command: [#"{"prefix":"config-key set","key":"k","val":"secret"}"#])
        #expect("\(secret)" == "mon_command([{prefix=config-key set, key=k}] v 0)")
        let ack = MMonCommandAck(command: [#"{"prefix": "config set", "name": "n", "value": "secret"}"#])
        #expect("\(ack)" == "mon_command_ack([{prefix=config set, name=n}]=0  v0)")
    }
}

/// Lines of a name, a tab, and Ceph's output with its newlines replaced by spaces.
struct PrintedTexts {
    private var texts: [String: String] = [:]

    init(_ path: String) throws {
        for line in try String(contentsOfFile: path, encoding: .utf8).split(separator: "\n") {
            let parts = line.split(separator: "\t", maxSplits: 1).map(String.init)
            if parts.count == 2 { texts[parts[0]] = parts[1] }
        }
    }

    subscript(_ name: String) -> String? { texts[name] }
}
