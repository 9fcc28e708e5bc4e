import CephEncoding
import NIOCore

/// The fields shared by ``MCommand`` and ``MMgrCommand``.
package protocol CommandMessage: CephMessage, CustomStringConvertible {
    /// The message's name in Ceph's logs.
    static var name: String { get }

    var fsid: CephUUID { get }
    /// The command, as JSON.
    var command: [String] { get }

    init(fsid: CephUUID, command: [String], data: ByteBuffer)
}

extension CommandMessage {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        self.init(fsid: try decoder.decode("fsid"), command: try decoder.decode("cmd"), data: ByteBuffer())
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.encode(fsid)
        encoder.encode(command)
        return Self.current
    }

    func described(tid: UInt64, source: EntityName) -> String {
        "\(Self.name)(tid \(tid): \(command.joined(separator: " ")))"
    }

    package var description: String { described(tid: 0, source: .unknown) }
}

/// The fields shared by ``MCommandReply`` and ``MMgrCommandReply``.
package protocol CommandReplyMessage: CephMessage, CustomStringConvertible {
    /// The message's name in Ceph's logs.
    static var name: String { get }

    /// 0, or a negative error number.
    var result: Int32 { get }
    var resultString: String { get }

    init(result: Int32, resultString: String, data: ByteBuffer)
}

extension CommandReplyMessage {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        self.init(
            result: try decoder.decode("r"), resultString: try decoder.decode("rs"), data: ByteBuffer())
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.integer(result)
        encoder.encode(resultString)
        return Self.current
    }

    func described(tid: UInt64, source: EntityName) -> String {
        "\(Self.name)(tid \(tid): \(result) \(resultString))"
    }

    package var description: String { described(tid: 0, source: .unknown) }
}
