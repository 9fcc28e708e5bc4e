import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import CephPlacement
import NIOCore

/// The parts of a message that must be the same from both monitors.
struct ReceivedMessage: Equatable {
    /// The type, the header's versions, the epochs, and the versions of the encodings of maps.
    let summary: String
    /// The payload; nil if it may differ.
    let payload: ByteBuffer?

    init(_ message: MessageEnvelope, naming name: EpochNaming) {
        self.init(message.body, header: message, naming: name)
    }

    /// - Parameter header: the message that provides the header and the payload.
    init(_ body: any CephMessage, header: MessageEnvelope, naming name: EpochNaming) {
        let front = header.original?.front ?? ByteBuffer()
        let version = header.original.map { "v\($0.version.version)/\($0.version.compatible)" } ?? ""
        let details = Self.describeMap(body, front: front, name) ?? Self.describeReply(body, name)
        summary = ["\(type(of: body))", version, header.tid == 0 ? "" : "tid \(header.tid)", details]
            .filter { !$0.isEmpty }.joined(separator: " ")
        // A digest has the monitor's uptime, and the notice of skipped log lines has the current time.
        let hasTime = body is MMgrDigest || details.contains("skipped log messages")
        payload = name.isAbsolute && !hasTime ? front : nil
    }

    private static func describeMap(_ body: any CephMessage, front: ByteBuffer, _ name: EpochNaming)
        -> String?
    {
        switch body {
        case let body as MOSDMap:
            let source = "of \(name(body.oldestMap, of: .osdmap))..\(name(body.newestMap, of: .osdmap))"
            let maps =
                ranges(of: body.maps, name) { "full \(encoding(ofOSDMap: $0))" }
                + ranges(of: body.incrementalMaps, name) { describe(incremental: $0, name) }
            return (maps + [source]).joined(separator: " ")
        case let body as MMonMap: return encoding(of: body.monMap)
        case let body as MMDSMap:
            return "\(name(body.epoch, of: .fsmap)) \(encoding(of: body.encoded)) '\(body.fsName)'"
        case let body as MFSMap: return "\(name(body.epoch, of: .fsmap)) \(encoding(of: front, at: 4))"
        case let body as MFSMapUser: return "\(name(body.epoch, of: .fsmap)) \(encoding(of: front, at: 4))"
        case let body as MMgrMap: return "\(name(body.map.epoch, of: .mgrmap)) \(encoding(of: front))"
        case let body as MServiceMap:
            return "\(name(body.serviceMap.epoch, of: .servicemap)) \(encoding(of: front))"
        case let body as MConfig: return body.config.map { "\($0.key)=\($0.value)" }.joined(separator: " ")
        case let body as MKVData:
            return "\(body.isIncremental ? "changes" : "all") of \(body.prefix) \(body.values.keys)"
        case let body as MLog:
            let first = body.entries.first?.message ?? ""
            return "\(body.entries.count) lines from '\(first)' to '\(body.entries.last?.message ?? "")'"
        case let body as MOSDPGCreate2: return "\(name(body.epoch, of: .osdmap)) \(body.pgs.count) PGs"
        case let body as MNVMeofGwMap: return "for \(body.groups.values.flatMap(\.keys))"
        default: return nil
        }
    }

    private static func describeReply(_ body: any CephMessage, _ name: EpochNaming) -> String {
        switch body {
        case let body as MMDSBeacon:
            "\(body.state.name) of \(body.globalID) seq \(body.sequence) \(name(body.paxos.version, of: .fsmap))"
        case let body as MOSDMarkMeDown: "osd.\(body.targetOSD) \(name(body.epoch, of: .osdmap))"
        case let body as MPoolOpReply:
            "result \(Int32(bitPattern: body.replyCode)) \(name(body.epoch, of: .osdmap)) "
                + "version \(name(body.paxos.version, of: .osdmap)) \(body.response.map { Array(buffer: $0) } ?? [])"
        case let body as MLogAck: "\(body.channel) \(body.last)"
        case let body as MRemoveSnaps: "\(body.snaps.values)"
        default: ""
        }
    }

    /// The runs of consecutive maps that have the same description.
    private static func ranges(
        of maps: CephMap<UInt32, ByteBuffer>, _ name: EpochNaming, describe: (ByteBuffer) -> String
    ) -> [String] {
        var runs: [(first: UInt32, last: UInt32, text: String)] = []
        for (epoch, bytes) in maps {
            let text = describe(bytes)
            if let run = runs.last, run.last + 1 == epoch, run.text == text {
                runs[runs.count - 1].last = epoch
            } else {
                runs.append((epoch, epoch, text))
            }
        }
        return runs.map { "\($0.text) \(name($0.first, of: .osdmap))..\(name($0.last, of: .osdmap))" }
    }

    private static func describe(incremental bytes: ByteBuffer, _ name: EpochNaming) -> String {
        let text = "inc \(encoding(ofOSDMap: bytes))"
        // Decoding is slow, and proves nothing more where the payloads are compared.
        guard !name.isAbsolute else { return text }
        guard let incremental = try? OSDMap.Incremental.decode(from: bytes) else { return "corrupt \(text)" }
        return incremental.fullMap.readableBytes > 0 ? "\(text) with a full map" : text
    }

    /// The versions of the outer envelope, of the clients' section and of the OSDs' section.
    private static func encoding(ofOSDMap bytes: ByteBuffer) -> String {
        let length = bytes.getInteger(at: bytes.readerIndex + 8, endianness: .little, as: UInt32.self) ?? 0
        return "(\([0, 6, 12 + Int(length)].map { encoding(of: bytes, at: $0) }.joined(separator: " ")))"
    }

    /// The version and the compatible version of the envelope at an offset.
    private static func encoding(of bytes: ByteBuffer, at offset: Int = 0) -> String {
        let versions = bytes.getBytes(at: bytes.readerIndex + offset, length: 2) ?? []
        return "v" + versions.map(String.init).joined(separator: "/")
    }
}
