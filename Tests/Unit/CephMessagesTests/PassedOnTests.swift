import CephEncoding
import CephMessages
import NIOCore
import Testing

/// Messages that a monitor forwards between a client and the leader must keep their original bytes, including
/// unknown fields.
@Suite struct PassedOnTests {
    /// The boot message of a newer OSD, with one extra field in the superblock and one in the message.
    private static func newerBoot(features: CephFeatures) throws -> OriginalMessage {
        let boot = MOSDBoot(metadata: ["hostname": "h"], features: features.rawValue)
        var front = boot.encodedPayload(features: features).front
        front.writeBytes([1, 2, 3])
        return OriginalMessage(
            type: .osdBoot, version: MessageVersion(version: 8, compatible: 7), front: front,
            features: features)
    }

    private func forwarded(_ original: OriginalMessage, to leader: CephFeatures) throws -> EmbeddedMessage {
        let message = try MessageEnvelope(original, tid: 3, priority: 127, source: EntityName(.osd, 1))
        let forward = MForward(connectionFeatures: original.features, message: EmbeddedMessage(message))
        let (front, version) = forward.encodedPayload(features: leader)
        let copy = try MessageCatalog.decode(type: .forward, version: version.version, front: front)
        return try #require(copy as? MForward).message
    }

    @Test func `the leader receives the OSD's original bytes`() throws {
        let original = try Self.newerBoot(features: .tentacle)
        let received = try #require(try forwarded(original, to: .tentacle).message.original)
        #expect(received.front == original.front && received.version == original.version)
    }

    @Test func `a leader of an older release receives an encoding that it can decode`() throws {
        let original = try Self.newerBoot(features: .tentacle)
        let received = try #require(try forwarded(original, to: .reef).message.original)
        let own = MOSDBoot(metadata: ["hostname": "h"], features: CephFeatures.tentacle.rawValue)
        #expect(received.front == own.encodedPayload(features: .reef).front)
    }

    @Test func `a client receives the leader's original reply`() throws {
        var front = MPoolOpReply(replyCode: 0, epoch: 7).encodedPayload().front
        front.writeBytes([9, 9])
        let answer = OriginalMessage(
            type: .poolOpReply, version: MessageVersion(version: 2, compatible: 1), front: front)
        let envelope = try MessageEnvelope(answer, tid: 1, priority: 127, source: EntityName(.mon, 0))
        #expect(envelope.encodedPayload(features: .all).front == front)
        var changed = envelope
        changed.body = MPoolOpReply(replyCode: 1, epoch: 7)
        #expect(changed.encodedPayload(features: .all).front != front)
    }

    @Test func `an undecodable forwarded message does not close the connection between monitors`() throws {
        let front = try Self.newerBoot(features: .tentacle).front
        var encoder = CephEncoder()
        EmbeddedMessage(
            MessageEnvelope(
                UnknownMessage(.osdBoot, version: 9, compatible: 9, front: front), tid: 5)
        ).encode(into: &encoder, features: .all)
        var decoder = CephDecoder(encoder.buffer)
        let read = try EmbeddedMessage(from: &decoder)
        #expect((read.message.body as? UnknownMessage)?.front == front)
    }
}
