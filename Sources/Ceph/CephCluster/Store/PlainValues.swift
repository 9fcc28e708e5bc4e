import CephCommon
import CephEncoding
import NIOCore

/// A u64 that is stored without an envelope, such as `first_committed`, `election_epoch` or `joined`.
public struct StoredNumber: Hashable, Sendable {
    public var number: UInt64
}

extension StoredNumber: CephRecord {
    public static let cephTypeName = "version_t"

    public init(from decoder: inout CephDecoder) throws { number = try decoder.integer() }
    public func encode(into encoder: inout CephEncoder) { encoder.integer(number) }
    public func dump(to formatter: inout CephFormatter) { formatter.int("version", number) }
}

/// A string that is stored without a length prefix, such as `monitor/magic` or `monitor/cluster_uuid`.
public struct StoredText: Hashable, Sendable {
    /// The value of `monitor/magic` in every store since bobtail.
    public static let monitorMagic = StoredText("ceph mon volume v012\n")

    /// The text, including its final newline.
    public var text: String
    public init(_ text: String) { self.text = text }

    /// The text without its final newline.
    public var line: String { text.hasSuffix("\n") ? String(text.dropLast()) : text }
}

extension StoredText: CephRecord {
    public static let cephTypeName = "text"

    public init(from decoder: inout CephDecoder) throws {
        text = String(cephBytes: decoder.rest().byteArray)
    }
    public func encode(into encoder: inout CephEncoder) { encoder.raw(text.cephBytes) }
    public func dump(to formatter: inout CephFormatter) { formatter.string("text", line) }
}
