import CephCommon
import CephEncoding

/// All file systems and the standby MDS daemons (src/mds/FSMap.h). Its Paxos service is still called `mdsmap`, and
/// until jewel held a single ``MDSMap``.
public struct FSMap: Hashable, Sendable {
    public var epoch: UInt32 = 0
    public var nextFilesystemID: UInt64 = 1
    /// The default file system for clients that name none; -1 if there is no default.
    public var legacyClientFSCID: Int32 = -1
    /// The features that a new file system requires of its MDS daemons.
    public var defaultCompat: CompatSet = .mdsDefault
    public var enableMultiple = true
    public var everEnabledMultiple = true
    /// The file systems by id.
    public var filesystems: CephMap<Int32, Filesystem> = [:]
    /// The file system that each MDS serves, by global id; -1 for a standby.
    public var roles: CephMap<UInt64, Int32> = [:]
    /// The standbys by global id.
    public var standbyDaemons: CephMap<UInt64, MDSInfo> = [:]
    /// The epoch since which each daemon has been a standby, by global id.
    public var standbyEpochs: CephMap<UInt64, UInt32> = [:]
    /// The time at which this epoch was created; zero in maps from before 19.2.
    public var born: UTime = .zero
    public var unknownTail = UnknownTail.none

    public init() {}

    public func filesystem(named name: String) -> Filesystem? {
        let name = String(cephText: name)
        return filesystems.first { $0.value.mdsMap.fsName == name }?.value
    }

    /// Every MDS, including standbys, by global id.
    public var allInfo: CephMap<UInt64, MDSInfo> {
        var all = standbyDaemons
        for filesystem in filesystems.values {
            for (gid, info) in filesystem.mdsMap.info { all[gid] = info }
        }
        return all
    }

    public func info(ofGID gid: UInt64) -> MDSInfo? {
        standbyDaemons[gid] ?? filesystems.lazy.compactMap { $0.value.mdsMap.info[gid] }.first
    }

    public func info(named name: String) -> MDSInfo? {
        let name = String(cephText: name)
        return standbyDaemons.first { $0.value.name == name }?.value
            ?? filesystems.lazy.compactMap { $0.value.mdsMap.info.first { $0.value.name == name }?.value }
            .first
    }

    public func usesPool(_ pool: Int64) -> Bool {
        filesystems.contains { $0.value.mdsMap.usesPool(pool) }
    }

    /// Adds a standby in this epoch. A daemon without a compat set predates 16.2.5 and gets ``CompatSet/mdsAll``.
    public mutating func insert(_ info: MDSInfo) {
        var standby = info
        if standby.compat.isEmpty { standby.compat = .mdsAll }
        standby.compat.incompat.insert(.mdsInline)
        roles[info.globalID] = MDSInfo.none
        standbyDaemons[info.globalID] = standby
        standbyEpochs[info.globalID] = epoch
    }

    /// Applies ``MDSMap/completeCompat()`` to each file system, and the same fix-ups to the standbys.
    public mutating func completeCompat() {
        for id in filesystems.keys { filesystems[id]?.mdsMap.completeCompat() }
        for gid in standbyDaemons.keys {
            if standbyDaemons[gid]?.compat.isEmpty == true { standbyDaemons[gid]?.compat = .mdsAll }
            standbyDaemons[gid]?.compat.incompat.insert(.mdsInline)
        }
    }
}

extension FSMap: CephRecord, TailKeeping {
    public static let cephTypeName = "FSMap"

    /// Versions up to 5 are encodings of a single ``MDSMap``.
    public init(from decoder: inout CephDecoder) throws {
        self = try decoder.versioned16(
            upTo: Self.versions.newest, envelopeSince: 4, named: Self.cephTypeName
        ) { version, body in
            guard version >= 6 else { return FSMap(migrating: try MDSMap(bodyOf: version, &body)) }
            var map = FSMap()
            try map.decodeBody(version, &body)
            return map
        }
    }

    private mutating func decodeBody(_ version: UInt8, _ body: inout CephDecoder) throws {
        epoch = try body.decode("epoch")
        nextFilesystemID = try body.decode("next_filesystem_id")
        legacyClientFSCID = try body.decode("legacy_client_fscid")
        defaultCompat = try body.decode("default_compat")
        enableMultiple = try body.decode("enable_multiple")
        for filesystem in try body.decode("filesystems", as: [Filesystem].self) {
            filesystems[filesystem.fscid] = filesystem
        }
        roles = try body.decode("mds_roles")
        standbyDaemons = try body.decode("standby_daemons")
        standbyEpochs = try body.decode("standby_epochs")
        everEnabledMultiple = version >= 7 ? try body.decode("ever_enabled_multiple") : enableMultiple
        if version >= 8 { born = try body.decode("btime") }
    }

    /// Converts the single map from before jewel into a file system and its standbys, as jewel did.
    init(migrating legacy: MDSMap) {
        epoch = legacy.epoch
        defaultCompat = legacy.compat
        enableMultiple = false
        everEnabledMultiple = false
        guard legacy.enabled else { return }
        legacyClientFSCID = Filesystem.anonymousID
        var map = legacy
        map.info = [:]
        for (gid, old) in legacy.info {
            var info = old
            // A standby-replay daemon had the rank that it followed in a separate field.
            if info.state == .standbyReplay { info.rank = info.standbyForRank }
            if info.rank != MDSInfo.none {
                map.info[gid] = info
                roles[gid] = Filesystem.anonymousID
            } else if info.state == .standby {
                insert(info)
            }
        }
        filesystems[Filesystem.anonymousID] = Filesystem(fscid: Filesystem.anonymousID, mdsMap: map)
    }

    private static let versions: RecordVersions = [.luminous: 7, .squid: 8]

    public func encode(into encoder: inout CephEncoder) {
        let hasNewerFields = !born.isZero || unknownTail.isNewer(than: Self.versions)
        encoder.keepingFields(of: .squid, if: hasNewerFields) { encodeFields(into: &$0) }
    }

    private func encodeFields(into encoder: inout CephEncoder) {
        encoder.versioned(Self.versions, compatible: 6, tail: unknownTail) { body in
            body.integer(epoch)
            body.integer(nextFilesystemID)
            body.integer(legacyClientFSCID)
            body.encode(defaultCompat)
            body.encode(enableMultiple)
            body.encode(filesystems.values)
            body.encode(roles)
            body.encode(standbyDaemons)
            body.encode(standbyEpochs)
            body.encode(everEnabledMultiple)
            body.encode(born, since: .squid)
        }
    }
}
