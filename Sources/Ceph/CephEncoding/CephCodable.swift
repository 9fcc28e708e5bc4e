/// A value that can be read from Ceph's bufferlist encoding.
///
/// A type declares its wire format in an extension. `init(from:)` reads exactly what
/// ``CephEncodable/encode(into:)`` writes, and every older encoding that Ceph still reads.
public protocol CephDecodable {
    /// Reads a value at the decoder's position, and advances past it.
    /// - Throws: ``CephDecodingError`` with the field, the byte offset and the expected contents.
    init(from decoder: inout CephDecoder) throws
}

/// A value that can be written in Ceph's bufferlist encoding.
public protocol CephEncodable {
    /// Appends the value in the encoding that a peer with `encoder.features` understands.
    func encode(into encoder: inout CephEncoder)
}

/// A value that can be read and written.
public typealias CephCodable = CephDecodable & CephEncodable
