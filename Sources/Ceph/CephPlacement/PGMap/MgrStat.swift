import CephEncoding
import NIOCore

/// A version of the `mgrstat` service (src/mon/MgrStatMonitor.cc): the manager's last report. Its health
/// checks are stored separately, under `health` / `mgrstat`.
///
/// On disk: the digest, the service map, the progress events by id and, since tentacle, the pool availability
/// statistics, concatenated without an envelope.
public struct MgrStat: Equatable, Sendable {
    public var digest: PGMapDigest
    /// An encoded `ServiceMap`; empty if nothing has been stored yet.
    public var serviceMap: ByteBuffer
    /// The progress events; nil in stores that predate them.
    public var progressEvents: CephMap<String, ProgressEvent>?
    /// The availability of each pool; empty unless tracking is enabled.
    public var poolAvailability: CephMap<UInt64, PoolAvailability> = [:]
    /// The trailing bytes written by newer releases.
    public var rest = ByteBuffer()

    public init(
        digest: PGMapDigest = PGMapDigest(), serviceMap: ByteBuffer = ByteBuffer(),
        progressEvents: CephMap<String, ProgressEvent>? = [:],
        poolAvailability: CephMap<UInt64, PoolAvailability> = [:]
    ) {
        self.digest = digest
        self.serviceMap = serviceMap
        self.progressEvents = progressEvents
        self.poolAvailability = poolAvailability
    }
}

extension MgrStat: CephCodable {
    public init(from decoder: inout CephDecoder) throws {
        digest = try decoder.decode("digest")
        serviceMap = try decoder.field("service_map") { try $0.envelope() }
        // This is not encoded as an Optional: the field is present if any bytes remain.
        if decoder.remaining > 0 {
            progressEvents = try decoder.decode("progress_events", as: CephMap<String, ProgressEvent>.self)
        }
        if decoder.remaining > 0 { poolAvailability = try decoder.decode("pool_availability") }
        rest = decoder.rest()
    }

    public func encode(into encoder: inout CephEncoder) {
        encoder.encode(digest)
        encoder.raw(serviceMap)
        if let progressEvents { encoder.encode(progressEvents) }
        guard encoder.level >= .tentacle || !poolAvailability.isEmpty || rest.readableBytes > 0 else {
            return
        }
        encoder.encode(poolAvailability)
        encoder.raw(rest)
    }
}

extension CephDecoder {
    /// Reads the next envelope as raw bytes, including its header: version u8, compat u8, length u32.
    fileprivate mutating func envelope() throws -> ByteBuffer {
        let start = offset
        try skip(2)
        let length = try integer(UInt32.self)
        try skip(Int(length))
        return consumed(since: start)
    }
}
