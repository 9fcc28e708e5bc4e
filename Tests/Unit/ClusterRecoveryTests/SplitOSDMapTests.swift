import CephCluster
import CephCommon
import CephEncoding
import CephPlacement
import MonitorStore
import NIOCore
import TestSupport
import Testing

@testable import ClusterRecovery

/// A split in which store a has made the last epoch, and another history has made a rival epoch with a new pool.
@Suite struct SplitOSDMapTests {
    private let store: StoreSource
    private let newest: OSDMap
    private let beforeSplit: OSDMap
    private var rival: OSDMap

    init() throws {
        store = try StoreSource(name: "a", SnapshotStore(path: "\(Fixtures.directory)/stores/small/store.db"))
        newest = try #require(store.newestOSDMap)
        beforeSplit = try #require(OSDMapSource.fullMap(UInt64(newest.epoch) - 1, store))
        rival = beforeSplit
        rival.epoch = newest.epoch
        rival.modified = UTime(seconds: newest.modified.seconds + 60)
        rival.crc = nil
        rival.poolMax += 1
        rival.pools[Int64(rival.poolMax)] = rival.pools.values.first
        rival.poolNames[Int64(rival.poolMax)] = "theirs"
    }

    /// - Parameter osds: the newest maps of osd.0, osd.1 and so on.
    private func rescue(osds: [OSDMap], from stores: [StoreSource]? = nil, borrows: Bool = false) throws
        -> Rescue
    {
        var inputs = Rescue.Inputs()
        inputs.old = stores ?? [store]
        inputs.seen = osds.enumerated().map { SeenMap(osd: Int32($0), map: $1) }
        inputs.keyrings = [SourceKeyring(try Self.keyring(of: [0, 1, 2]))]
        inputs.members = [("a", "10.0.0.1")]
        try inputs.chooseSide(ChosenSide(sources: ["a"], takesOSDMapFromOSDs: borrows))
        return try Rescue(inputs)
    }

    private func written(_ rescue: Rescue) throws -> StoreSource {
        let new = MemoryStore()
        try rescue.write { try new.apply($0) }
        return try StoreSource(name: "new", new)
    }

    private func barredOSDs(in store: StoreSource) throws -> [String] {
        let keys = try #require(RescuedAuth.newest(in: store)).state.keys.secrets
        return keys.filter { $0.key.type == .osd && $0.value.caps.isEmpty }.keys.map(\.id)
    }

    @Test func `the new store has every epoch of the chosen side, unchanged`() throws {
        let new = try written(rescue(osds: [newest, rival, beforeSplit]))
        #expect(new.versions(of: StorePrefix.osdMap) == store.versions(of: StorePrefix.osdMap))
        let last = StoreKey.full(StorePrefix.osdMap, UInt64(newest.epoch))
        #expect(new.value(of: last) == store.value(of: last))
    }

    @Test func `an OSD of the other side loses its capabilities, and the plan names it and its pool`() throws
    {
        let rescue = try rescue(osds: [newest, rival, beforeSplit])
        #expect(try barredOSDs(in: written(rescue)) == ["1"])
        #expect(rescue.losses.contains { $0.what == "osd.1, on the other side" })
        #expect(rescue.losses.contains { $0.meaning.hasSuffix("That map lacks pool theirs") })
    }

    @Test func `after a split, an unread OSD is kept out too`() throws {
        let rescue = try rescue(osds: [newest, rival])
        #expect(rescue.unreadOSDs == [2])
        #expect(try barredOSDs(in: written(rescue)) == ["1", "2"])
    }

    @Test func `without a split, an unread OSD is let in`() throws {
        #expect(try barredOSDs(in: written(rescue(osds: [newest, beforeSplit]))) == [])
    }

    @Test func `a second recovery lets no OSD in, and says so`() throws {
        let first = try rescue(osds: [newest, rival])
        let new = MemoryStore()
        try first.write { try new.apply($0) }
        let second = try rescue(osds: [newest], from: [StoreSource(name: "a", new)])
        #expect(try barredOSDs(in: written(second)) == ["1", "2"])
        #expect(second.losses.contains { $0.what.hasPrefix("osd.1, osd.2, perhaps") })
    }

    @Test mutating func `an OSD whose number the other side uses too is not blamed, and not taken for read`()
        throws
    {
        rival.osdUUIDs[1] = rival.osdUUIDs[0]
        let rescue = try rescue(osds: [newest, rival, newest])
        #expect(rescue.unreadOSDs == [1])
        let loss = try #require(rescue.losses.first { $0.what.hasPrefix("osd.1, ") })
        #expect(loss.what.contains("perhaps") && loss.meaning.contains("\(newest.osdUUIDs[1])"))
    }

    @Test(arguments: [([0], [1, 2]), ([0, 1], [0, 1, 2])] as [([Int32], [Int32])])
    func `maps that were collected by hand prove the history of a single OSD only`(
        collected: [Int32], keptOut: [Int32]
    ) throws {
        let maps = try Self.collected(newest, from: collected)
        var inputs = Rescue.Inputs()
        inputs.maps = [maps]
        inputs.seen = [SeenMap(onlyOSDOf: maps)].compactMap(\.self)
        inputs.leftOut = [try Self.collected(rival, from: [])]
        inputs.members = [("a", "10.0.0.1")]
        #expect(try Rescue(inputs).keptOutOSDs == keptOut)
        #expect(try Rescue(inputs).unreadOSDs == keptOut)
    }

    private static func keyring(of osds: [Int32]) throws -> KeyRing {
        let keys = osds.map { "[osd.\($0)]\nkey = AQAAAAAAAAAAABAAAAAAAAAAAAAAAAAAAAAAAA==\n" }
        return try KeyRing(bytes: .init(string: keys.joined()))
    }

    /// The store that `ceph-objectstore-tool` collects from OSDs.
    private static func collected(_ map: OSDMap, from osds: [Int32]) throws -> StoreSource {
        let store = MemoryStore()
        try store.apply(map.standaloneEpoch)
        let keys = try RescuedAuth(
            [], [SourceKeyring(keyring(of: osds))], fsid: .zero, osds: Set(osds), release: .pacific)
        try store.apply(keys.transaction(release: .pacific, barring: []))
        return try StoreSource(name: "maps", store)
    }

    @Test func `an OSD's activity shows a split whose epochs are trimmed`() {
        var stray = beforeSplit
        #expect(newest.continues(stray) { _ in nil })
        stray.osdInfos[1].upThru = max(newest.osdInfos[1].upFrom, newest.osdInfos[1].upThru) + 1
        #expect(!newest.continues(stray) { _ in nil })
    }

    @Test func `after a split, an OSD whose epoch is trimmed is kept out`() throws {
        var inputs = Rescue.Inputs()
        inputs.maps = [try Self.collected(newest, from: [0])]
        inputs.seen = [SeenMap(osd: 0, map: newest), SeenMap(osd: 2, map: beforeSplit)]
        inputs.otherOSDs = [SeenMap(osd: 1, map: rival)]
        inputs.members = [("a", "10.0.0.1")]
        var rescue = try Rescue(inputs)
        #expect(rescue.keptOutOSDs == [1, 2])
        let key = try #require(Self.keyring(of: [0]).keys.values.first).key
        rescue.ensureKeysOfKeptOutOSDs { key }
        #expect(try barredOSDs(in: written(rescue)) == ["1", "2"])
    }

    @Test func `a side keeps its osdmap, even if every OSD that was read has followed the other`() throws {
        let rescue = try rescue(osds: [rival, rival])
        #expect(rescue.osdMap.modified == newest.modified)
        #expect(rescue.keptOutOSDs == [0, 1, 2])
    }

    @Test func `OSDs of several histories cannot provide the osdmap`() {
        #expect(throws: Rescue.Failure.self) { try rescue(osds: [newest, rival], borrows: true) }
    }

    @Test func `a store gets the OSDs' map on request, and keeps its keys`() throws {
        let rescue = try rescue(osds: [rival, rival, rival], borrows: true)
        #expect(rescue.osdMap.modified == rival.modified)
        #expect(rescue.authKeys.source === store)
        #expect(rescue.keptOutOSDs == [])
    }

    @Test(arguments: [([], 1), ([0], 2)] as [([Int32], Int32)])
    func `no rank is created over the metadata of a restored file system`(ranks: [Int32], wanted: Int32)
        throws
    {
        var filesystem = Filesystem()
        filesystem.mdsMap.enabled = true
        filesystem.mdsMap.metadataPool = try #require(newest.pools.keys.first)
        filesystem.mdsMap.ranks = CephSet(ranks)
        filesystem.mdsMap.maxMDS = wanted
        var fsMap = FSMap()
        fsMap.filesystems[filesystem.fscid] = filesystem
        let rescued = try RescuedFilesystems(fsMap, known: newest, rescue(osds: []).osdMaps)
        let map = try #require(rescued.map.filesystems.values.first).mdsMap
        #expect(map.ranks == [0])
        #expect(map.maxMDS == 1)
        #expect(map.flags.contains(.notJoinable))
        #expect(rescued.losses.first?.commands == ["ceph fs set cephfs joinable true"])
    }

    @Test mutating func `a file system does not get another history's pool with the same id`() throws {
        var filesystem = Filesystem()
        filesystem.fscid = 1
        filesystem.mdsMap.enabled = true
        filesystem.mdsMap.metadataPool = try #require(newest.pools.keys.first)
        filesystem.mdsMap.lastFailureOSDEpoch = newest.epoch + 50
        var fsMap = FSMap()
        fsMap.filesystems[1] = filesystem
        let kept = try RescuedFilesystems(fsMap, known: newest, rescue(osds: [rival], borrows: true).osdMaps)
            .map
        #expect(kept.filesystems[1]?.mdsMap.lastFailureOSDEpoch == rival.epoch)
        rival.pools[filesystem.mdsMap.metadataPool]?.createTime = rival.modified
        let dropped = try RescuedFilesystems(
            fsMap, known: newest, rescue(osds: [rival], borrows: true).osdMaps
        ).map
        #expect(dropped.filesystems.isEmpty)
    }
}
