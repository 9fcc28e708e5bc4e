import CephCluster
import CephEncoding
import CephMessages
import TestSupport

/// The newest version of each map that a monitor has.
struct MapVersions: Equatable {
    /// The maps that count their versions separately.
    enum Map {
        case monmap, osdmap, fsmap, mgrmap, servicemap, log, kv
    }

    private var newest: [Map: UInt64] = [:]
    private(set) var oldestOSDMap: UInt64 = 0

    init() {}

    /// Asks a monitor for its versions.
    /// - Parameter admin: a client with all capabilities and no subscriptions.
    init(askedBy admin: DirectClient) async throws {
        _ = admin.takeMessages()
        admin.subscribe(to: ["mgrmap", "servicemap", "log-debug", "kv:none"], from: 0, isOneTime: true)
        newest[.monmap] = try await admin.versions(of: "monmap").version
        newest[.fsmap] = try await admin.versions(of: "fsmap").version
        let osdMaps = try await admin.versions(of: "osdmap")
        newest[.osdmap] = osdMaps.version
        oldestOSDMap = osdMaps.oldestVersion
        for message in admin.takeMessages() {
            switch message.body {
            case let body as MMgrMap: newest[.mgrmap] = UInt64(body.map.epoch)
            case let body as MServiceMap: newest[.servicemap] = UInt64(body.serviceMap.epoch)
            case let body as MLog: newest[.log] = body.paxos.version
            case let body as MKVData: newest[.kv] = body.version
            default: break
            }
        }
    }

    subscript(map: Map) -> UInt64 { newest[map] ?? 0 }
}

/// Names epochs so that they can be compared between two monitors.
enum EpochNaming {
    /// For monitors on the same store.
    case absolute
    /// For monitors on different stores: `e+2` is the second epoch after a step began. With `after`, the last epoch of the
    /// step is called `newest`, however many epochs the step took.
    case relative(before: MapVersions, after: MapVersions?)

    var isAbsolute: Bool { if case .absolute = self { true } else { false } }

    func callAsFunction(_ epoch: some BinaryInteger, of map: MapVersions.Map) -> String {
        guard case .relative(let before, let after) = self, epoch != 0 else { return "\(epoch)" }
        // This epoch tells a daemon that it has been removed.
        if epoch == UInt32.max { return "max" }
        if let after, after[map] == epoch { return "newest" }
        if map == .osdmap, epoch == before.oldestOSDMap { return "oldest" }
        let offset = Int(clamping: epoch) - Int(clamping: before[map])
        // A file system's map keeps the epoch of its last change, which may be long ago.
        if map == .fsmap, offset <= 0 { return "unchanged" }
        return offset < 0 ? "e\(offset)" : "e+\(offset)"
    }
}
