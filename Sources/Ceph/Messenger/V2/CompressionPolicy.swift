import CephAuth
import CephCluster
import CephEncoding
import NIOCore

/// Selects the connections to compress (Ceph 17 and later; src/msg/compressor_registry.cc). Only connections
/// with OSDs are compressed, and only if the configuration enables it.
package struct CompressionPolicy: Hashable, Sendable {
    /// The compression methods, preferred first; empty for none.
    var methods: [FrameCompression] = []
    /// Smaller frames are sent uncompressed.
    var minimumSize = 1024
    /// Whether encrypted connections are compressed too, which leaks information about the plaintext to eavesdroppers.
    var includesSecure = false

    package init() {}

    package init(options: MonitorOptions) {
        if options.string(.ms_osd_compress_mode) == "force" {
            methods = options.string(.ms_osd_compression_algorithm)
                .split { ";,= \t".contains($0) }.compactMap { FrameCompression(name: $0) }
        }
        minimumSize = options.int(.ms_osd_compress_min_size)
        includesSecure = options.bool(.ms_compress_secure)
    }

    func methods(for peer: EntityType?, mode: ConnectionMode) -> [FrameCompression] {
        peer == .osd && (mode != .secure || includesSecure) ? methods : []
    }
}

/// Asks for compression, or says that this side wants none.
struct CompressionRequestFrame: ControlPayload, Hashable {
    static let tag = FrameTag.compressionRequest
    var isWanted: Bool
    /// ``FrameCompression``'s numbers, best first.
    var methods: [UInt32]

    init(_ methods: [FrameCompression]) {
        isWanted = !methods.isEmpty
        self.methods = methods.map(\.rawValue)
    }

    init(from decoder: inout CephDecoder) throws {
        isWanted = try decoder.decode("is_compress")
        methods = try decoder.decode("preferred_methods")
    }

    func encode(into encoder: inout CephEncoder) {
        encoder.encode(isWanted)
        encoder.encode(methods)
    }
}

/// The accepting side's answer.
struct CompressionDoneFrame: ControlPayload, Hashable {
    static let tag = FrameTag.compressionDone
    var isAgreed: Bool
    var method: UInt32

    init(_ method: FrameCompression?) {
        isAgreed = method != nil
        self.method = method?.rawValue ?? 0
    }

    init(from decoder: inout CephDecoder) throws {
        isAgreed = try decoder.decode("is_compress")
        method = try decoder.decode("method")
    }

    func encode(into encoder: inout CephEncoder) {
        encoder.encode(isAgreed)
        encoder.integer(method)
    }
}

extension WireV2 {
    /// Negotiates compression after the signatures are verified. Peers before release 17 skip this step.
    mutating func negotiateCompression() throws(WireError) -> WireEvent? {
        guard peerKnowsCompression else { return expectSession() }
        state = .compressionExpected
        guard !configuration.isServer else { return nil }
        try send(CompressionRequestFrame(compressions).frame)
        return nil
    }

    private var compressions: [FrameCompression] {
        configuration.compression.methods(for: peerType, mode: mode)
    }

    private mutating func expectSession() -> WireEvent? {
        state = configuration.isServer ? .sessionExpected : .openingPending
        return configuration.isServer ? nil : .sessionWanted
    }

    mutating func handleCompression(_ frame: Frame) throws(WireError) -> WireEvent? {
        switch frame.tag {
        case .compressionRequest where configuration.isServer:
            let request = try CompressionRequestFrame.read(frame.first)
            let method = request.isWanted ? compressions.first { request.methods.contains($0.rawValue) } : nil
            try send(CompressionDoneFrame(method).frame)
            compress(with: method)
        case .compressionDone where !configuration.isServer:
            let done = try CompressionDoneFrame.read(frame.first)
            guard done.isAgreed else { break }
            guard let method = compressions.first(where: { $0.rawValue == done.method }) else {
                throw WireError("the peer chose compression \(done.method), which was not offered")
            }
            compress(with: method)
        default: throw WireError("unexpected frame \(frame.tag) during compression negotiation")
        }
        return expectSession()
    }

    private mutating func compress(with method: FrameCompression?) {
        reader.compression = method
        writer.compression = method.map {
            FrameWriter.Compression(method: $0, minimumSize: configuration.compression.minimumSize)
        }
    }
}
