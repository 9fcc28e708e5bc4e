import CephEncoding
import CephPlacement
import DamagedStores
import Foundation
import MonitorStore
import NIOCore
import SeededRandom
import TestSupport
import Testing

@testable import ClusterRecovery
@testable import StoreCheck

/// Whichever stores survive a disaster, an OSD whose maps were read must never delete an existing pool.
@Suite(.tier(.slow)) struct WorstDayTests {
    private let old: MemoryStore
    private let first: OSDMap

    init() throws {
        let stored = try DamagedStore(.reef).store
        let map = try #require(StoreSource(name: "old", stored).newestOSDMap)
        // All OSDs run.
        var history = MapHistory(map)
        try history.commit(at: 1_999_999_999) { change in
            for osd in map.osdNumbers where !map.isUp(osd) { change.newState[osd] = .up }
        }
        old = try history.store(at: history.last.epoch, on: stored)
        first = history.last
    }

    private func rescue(_ stores: [StoreSource], _ seen: [SeenMap], side: ChosenSide = ChosenSide()) throws
        -> Rescue
    {
        var inputs = Rescue.Inputs()
        inputs.old = stores.filter { !$0.isCollected }
        inputs.maps = stores.filter(\.isCollected)
        inputs.seen = seen
        inputs.members = [("a", "127.0.0.1")]
        try inputs.chooseSide(side)
        return try Rescue(inputs)
    }

    private func rescueOfEachSide(_ stores: [StoreSource], _ seen: [SeenMap]) throws -> [Rescue] {
        do {
            return [try rescue(stores, seen)]
        } catch let unchosen as UnchosenSides {
            return try unchosen.sides.filter { $0.newestMap != nil }.map { side in
                let borrows = !side.strayOSDs.isEmpty && side.sideOfAllOSDs(among: unchosen.sides) != nil
                return try rescue(
                    stores, seen, side: ChosenSide(sources: side.selection, takesOSDMapFromOSDs: borrows))
            }
        }
    }

    @Test func `An old store gets the pools that an OSD has seen`() throws {
        var history = MapHistory(first)
        try history.commit(at: 2_000_000_000) { _ in }
        let backup = try StoreSource(name: "backup", history.store(at: history.last.epoch, on: old))
        try history.makePool(at: 2_000_000_010)
        let made = history.last.poolMax
        let rescue = try rescue([backup], [SeenMap(osd: 1, map: history.last)])
        #expect(rescue.osdMap.pools.contains(Int64(made)))
        #expect(rescue.osdMap.epoch == history.last.epoch)
        #expect(!rescue.unreadOSDs.contains(1) && rescue.unreadOSDs.contains(0))
        // The result must be a normal, valid store.
        let written = MemoryStore()
        try rescue.write { try written.apply($0) }
        let report = try StoreChecker.check(
            written, files: StoreChecker.SmallFiles(backend: "rocksdb", minMonRelease: "reef"))
        #expect(!report.findings.contains { $0.severity == .error && $0.location.hasPrefix("osdmap") })
    }

    @Test func `PGs whose newest copies are only on a missing OSD are listed`() throws {
        var history = MapHistory(first)
        try history.makePool(at: 2_000_000_010)
        let number = Int64(history.last.poolMax)
        let mapper = PGMapper(history.last)
        let groups = (0..<8).map { mapper.placement(of: PGID(pool: number, seed: $0)).acting }
        let pair = try #require(groups.first { $0.count == 2 })
        let made = history.last.epoch
        try history.commit(at: 2_000_000_020) { change in
            for osd in pair { change.newUpThru[osd] = made }
        }
        // The first OSD goes down, and the other serves alone until the end.
        try history.commit(at: 2_000_000_030) { $0.newState[pair[0]] = .up }
        let alone = history.last.epoch
        try history.commit(at: 2_000_000_040) { $0.newUpThru[pair[1]] = alone }
        try history.commit(at: 2_000_000_050) { $0.newState[pair[1]] = .up }
        let store = try StoreSource(name: "old", history.store(at: history.last.epoch, on: old))
        let others = first.osdNumbers.filter { $0 != pair[1] }
        let rescue = try rescue([store], others.map { SeenMap(osd: $0, map: history.last) })
        let count = groups.count { Set($0) == Set(pair) }
        #expect(rescue.lastHolders.missing[number] == count)
        #expect(rescue.lastHolders.holders == [pair[1]])
        let named = "\(history.last.poolNames[number] ?? "") (\(count) of 8 PGs)"
        #expect(rescue.losses.contains { $0.what.contains(named) }, "\(rescue.losses)")
        #expect(
            try self.rescue([store], first.osdNumbers.map { SeenMap(osd: $0, map: history.last) }).lastHolders
                .missing.isEmpty)
    }

    @Test func `The plan warns if a store's last maps are lost, unless all OSDs were read`() throws {
        var history = MapHistory(first)
        try history.makePool(at: 2_000_000_010)
        let store = try history.store(at: history.last.epoch, on: old)
        var damage = StoreTransaction()
        damage.erase("osdmap", "full_\(history.last.epoch)")
        try store.apply(damage)
        let source = try StoreSource(name: "old", store)
        #expect(try rescue([source], []).mayLackMaps)
        let osds = first.osdNumbers.map { SeenMap(osd: $0, map: history.last) }
        #expect(try rescue([source], Array(osds.dropLast())).osdMap.pools.count == history.last.pools.count)
        #expect(try !rescue([source], osds).mayLackMaps)
        let whole = try StoreSource(name: "old", history.store(at: history.last.epoch, on: old))
        #expect(try !rescue([whole], []).mayLackMaps)
    }

    @Test func `No pool is deleted in random disasters`() throws {
        let count = Tier.count(UInt64(40), long: 400)
        let start = Tier.seed
        let rescued = try (start..<start + count).count { try worstDay($0) }
        #expect(rescued > 0, "no seed left a store with an OSD map, so nothing was checked")
    }

    private func change(_ history: inout MapHistory, _ time: inout UInt32, _ random: inout SeededRandom)
        throws
    {
        time += UInt32.random(in: 1...1000, using: &random)
        switch Int.random(in: 0..<4, using: &random) {
        case 0, 1: try history.makePool(at: time)
        case 2:
            let gone = history.last.pools.keys.randomElement(using: &random)
            try history.commit(at: time) { change in if let gone { change.oldPools.insert(gone) } }
        default: try history.commit(at: time) { _ in }
        }
    }

    /// One store in three is corrupt: OSD maps and auth data are missing or have a flipped bit.
    private func store(
        _ name: String, _ store: MemoryStore, _ random: inout SeededRandom
    ) throws -> StoreSource {
        guard Int.random(in: 0..<3, using: &random) == 0 else { return try StoreSource(name: name, store) }
        var damage = StoreTransaction()
        for prefix in ["osdmap", "auth"] {
            let keys = try store.keys(of: prefix).shuffled(using: &random)
            for key in keys.prefix(Int.random(in: 1...keys.count, using: &random)) {
                let place = StoreKey(prefix, key)
                guard var value = store.value(of: place), value.readableBytes > 0, Bool.random(using: &random)
                else {
                    damage.erase(prefix, key)
                    continue
                }
                let index = value.readerIndex + Int.random(in: 0..<value.readableBytes, using: &random)
                value.setInteger((value.getInteger(at: index) ?? UInt8(0)) ^ 4, at: index)
                damage.put(prefix, key, value)
            }
        }
        try store.apply(damage)
        let gap = StoreGap(reason: "planted", after: nil, before: nil)
        return try StoreSource(name: name, store, gaps: [gap])
    }

    /// The maps that `ceph-objectstore-tool` collects from an OSD.
    private func collect(from osd: ModelOSD, _ histories: [MapHistory]) throws -> StoreSource {
        let history = try #require(histories.first { $0.maps.contains { $0.modified == osd.seen.modified } })
        let store = try history.store(at: osd.seen.epoch, on: old)
        var others = StoreTransaction()
        for prefix in ["paxos", "monmap", "mkfs", "auth"] {
            for key in try store.keys(of: prefix) { others.erase(prefix, key) }
        }
        try store.apply(others)
        return try StoreSource(name: "maps\(osd.number)", store)
    }

    /// - Returns: whether the seed's disaster left enough for a rescue.
    private func worstDay(_ seed: UInt64) throws -> Bool {
        var random = SeededRandom(seed: seed)
        var time: UInt32 = 2_000_000_000
        var history = MapHistory(first)
        for _ in 0..<Int.random(in: 2...12, using: &random) { try change(&history, &time, &random) }
        var histories = [history]
        // Simulate an earlier restart of the monitors from an old store.
        if Bool.random(using: &random) {
            let epoch = UInt32.random(in: first.epoch...history.last.epoch, using: &random)
            var other = history.forked(at: epoch)
            for _ in 0..<Int.random(in: 1...12, using: &random) { try change(&other, &time, &random) }
            histories.append(other)
        }
        let osds = first.osdNumbers.map { number -> ModelOSD in
            let history = histories.randomElement(using: &random) ?? history
            let seen = history.maps.randomElement(using: &random) ?? history.last
            let ends = histories.filter { history in
                history.maps.contains { $0.epoch == seen.epoch && $0.modified == seen.modified }
            }
            return ModelOSD(number: number, seen: seen, ends: ends.map(\.last))
        }
        var stores: [StoreSource] = []
        for number in 0..<Int.random(in: 1...3, using: &random) {
            let history = histories.randomElement(using: &random) ?? history
            let epoch = UInt32.random(in: first.epoch...history.last.epoch, using: &random)
            stores.append(try store("mon\(number)", history.store(at: epoch, on: old), &random))
        }
        let read = osds.filter { _ in Int.random(in: 0..<4, using: &random) > 0 }.shuffled(using: &random)
        let seen = read.map { SeenMap(osd: $0.number, map: $0.seen) }
        // A rescue needs at least one store with an OSD map.
        guard stores.contains(where: { $0.newestOSDMap != nil }) else { return false }
        for rescue in try rescueOfEachSide(stores + read.map { try collect(from: $0, histories) }, seen) {
            for osd in osds where !rescue.keptOutOSDs.contains(osd.number) {
                let losses = osd.losses(with: rescue.osdMap)
                let isRead = read.contains { $0.number == osd.number }
                let isNamed = rescue.unreadOSDs.contains(osd.number) || (rescue.mayLackMaps && !isRead)
                #expect(losses.isEmpty || isNamed, "seed \(seed): \(losses)")
                #expect(rescue.osdMap.poolMax >= osd.seen.poolMax || isNamed, "seed \(seed)")
            }
            let agree = histories.contains { history in
                osds.allSatisfy { $0.ends.contains { $0.modified == history.last.modified } }
            }
            guard agree, read.count == osds.count else { continue }
            #expect(rescue.keptOutOSDs == [], "seed \(seed)")
        }
        return true
    }
}
