import CephCluster
import CephCommon
import CephEncoding
import CephPlacement
import Monitor
import MonitorServices
import MonitorStore
import NIOCore
import StoreContents
import StoreHistory

/// The state that the alert rules read: a cluster's maps, keys and health after a commit.
struct ClusterSnapshot: Sendable {
    private(set) var monMap = MonMap()
    private(set) var osdMap = OSDMap()
    /// The oldest OSD map epoch that the monitors keep.
    private(set) var oldestEpoch: UInt64 = 0
    private(set) var osdMapSize = 0
    private(set) var keys = AuthFull()
    /// The recent commands that changed something, oldest first.
    private(set) var commands: [LoggedCommand] = []
    private var checks: [String: HealthCheckMap] = [:]
    private var mutes: Set<String> = []

    /// - Parameter store: any past or current state of a monitor's store.
    init(_ store: any KeyValueReader) throws {
        monMap = try MonMap.stored(in: store)
        let maps = MapVersions(reader: store)
        if let epoch = try store.version(.lastCommitted(StorePrefix.osdMap)), epoch > 0 {
            osdMap = try maps.osdMap(epoch)
            osdMapSize = try store.value(of: .full(StorePrefix.osdMap, epoch))?.readableBytes ?? 0
        }
        oldestEpoch = try store.version(.firstCommitted(StorePrefix.osdMap)) ?? 0
        if let version = try store.version(.lastCommitted(StorePrefix.auth)), version > 0 {
            keys = try maps.auth(version)
        }
        try store.forEach(prefix: StorePrefix.health) { _, key, value in
            try applyHealth(String(cephBytes: key), ByteBuffer(bytes: value))
            return true
        }
        let last = try store.version(.lastCommitted(StorePrefix.log)) ?? 0
        for version in (last - min(last, 200))..<(last == .max ? last : last + 1) {
            guard let value = try store.value(of: StoreKey(StorePrefix.log, "\(version)")) else { continue }
            recordCommands(try LogVersion.decode(from: value).entries, version)
        }
    }

    /// Applies the next commit.
    /// - Returns: the history events of its maps and log entries.
    mutating func apply(_ commit: StoreTransaction, at time: UTime) throws -> [HistoryEvent] {
        var events: [HistoryEvent] = []
        for case .put(let key, let value) in commit.operations {
            let version = UInt64(key.key)
            switch (key.prefix, version) {
            case (StorePrefix.osdMap, let epoch?):
                let old = osdMap
                try osdMap.apply(try OSDMap.Incremental.decode(from: value))
                guard UInt64(osdMap.epoch) == epoch else { throw MissingCommit() }
                events.append(.change(from: old, to: osdMap, at: time))
            case (StorePrefix.osdMap, nil)
            where key.key.hasPrefix(StoreKeyName.fullStem) && key.key != StoreKeyName.fullLatest:
                osdMapSize = value.readableBytes
            case (StorePrefix.osdMap, nil) where key.key == StoreKeyName.firstCommitted:
                oldestEpoch = try CephDecoder.decode(
                    UInt64.self, from: value, named: "osdmap/first_committed")
            case (StorePrefix.monMap, .some):
                let old = monMap
                monMap = try MonMap.decode(from: value)
                if old.epoch != monMap.epoch { events.append(.change(from: old, to: monMap, at: time)) }
            case (StorePrefix.auth, let number?):
                try keys.apply(AuthVersion.decode(from: value))
                guard keys.keys.version == number else { throw MissingCommit() }
            case (StorePrefix.log, let number?):
                let entries = try LogVersion.decode(from: value).entries
                recordCommands(entries, number)
                events += HistoryEvent.lines(
                    entries.filter { $0.channel != LogChannel.audit }, version: number)
            case (StorePrefix.health, _): try applyHealth(key.key, value)
            default: break
            }
        }
        return events
    }

    private mutating func applyHealth(_ key: String, _ value: ByteBuffer) throws {
        switch key {
        // `quorum` and `leader` hold the monitors' own checks, which the key `health` combines.
        case "quorum", "leader", StoreKeyName.firstCommitted, StoreKeyName.lastCommitted,
            StoreKeyName.formatVersion:
            break
        case "mutes": mutes = Set(try HealthMutes.decode(from: value).mutes.keys)
        default: checks[key] = value.readableBytes > 0 ? try HealthCheckMap.decode(from: value) : nil
        }
    }

    private mutating func recordCommands(_ entries: [LogEntry], _ version: UInt64) {
        commands += entries.compactMap { LoggedCommand($0, version: version) }
        if commands.count > 400 { commands.removeFirst(commands.count - 200) }
    }

    /// The health checks that are not muted.
    var health: CephMap<String, HealthCheck> {
        var all = HealthCheckMap()
        for (_, part) in checks.sorted(by: { $0.key < $1.key }) { all.merge(part) }
        return CephMap(all.checks.filter { !mutes.contains($0.key) }.map { ($0.key, $0.value) })
    }
}

/// A commit does not follow the last applied one.
struct MissingCommit: Error {}
