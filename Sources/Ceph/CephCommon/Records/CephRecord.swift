import CephEncoding
import NIOCore

/// A named record type that Ceph stores or sends, as listed by `ceph-dencoder`.
public protocol CephRecord: CephCodable, CephDumpable, Sendable {
    /// Ceph's C++ name: `OSDMap::Incremental`.
    static var cephTypeName: String { get }
}

extension CephRecord {
    /// Reads a record that fills `bytes`; errors name the record.
    public static func decode(from bytes: ByteBuffer, features: CephFeatures = .all) throws -> Self {
        try CephDecoder.decode(Self.self, from: bytes, named: cephTypeName, features: features)
    }

    /// Encodes the record as a given release does.
    /// - Parameter features: the reader's features; nil for all features of that release.
    public func encoded(features: CephFeatures? = nil, level: CephRelease = .pacific) -> ByteBuffer {
        CephEncoder.encode(self, features: features ?? .all(of: level), level: level)
    }
}
