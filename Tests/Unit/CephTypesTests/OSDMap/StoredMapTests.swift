import CephCommon
import CephEncoding
import CephPlacement
import Foundation
import NIOCore
import Testing

/// Compares with the exact bytes that real monitors stored.
struct StoredMapTests {
    @Test(
        "Every stored incremental re-encodes to its bytes, and its checksum is right", arguments: MapStore.all
    )
    func incrementals(_ store: MapStore) throws {
        #expect(!store.epochs.isEmpty)
        for epoch in store.epochs {
            let bytes = store.incremental(epoch)
            let incremental = try OSDMap.Incremental.decode(from: bytes)
            #expect(incremental.verifiedCRC == true, "epoch \(epoch)")
            #expect(incremental.encoded(level: store.release) == bytes, "epoch \(epoch)")
            let again = incremental.encodedWithCRC(features: incremental.encodeFeatures)
            #expect(again.bytes == bytes && again.crc == incremental.crc, "epoch \(epoch)")
        }
    }

    @Test(
        "Every stored full map re-encodes to its bytes with its incremental's features",
        arguments: MapStore.all)
    func fullMaps(_ store: MapStore) throws {
        for epoch in store.epochs {
            guard let bytes = store.full(epoch) else { continue }
            let map = try OSDMap.decode(from: bytes)
            let incremental = try OSDMap.Incremental.decode(from: store.incremental(epoch))
            #expect(map.verifiedCRC == true, "epoch \(epoch)")
            let again = map.encodedWithCRC(features: incremental.encodeFeatures)
            #expect(again.bytes == bytes && again.crc == map.crc, "epoch \(epoch)")
            if epoch > 1 { #expect(incremental.fullCRC == map.crc, "epoch \(epoch)") }
        }
    }

    @Test(
        "Each incremental produces the next map's bytes and the checksum that it predicts",
        arguments: MapStore.all)
    func chain(_ store: MapStore) throws {
        var map = OSDMap()
        for epoch in store.epochs {
            let incremental = try OSDMap.Incremental.decode(from: store.incremental(epoch))
            try map.apply(incremental)
            #expect(map.epoch == epoch)
            let encoded = map.encodedWithCRC(features: incremental.encodeFeatures)
            if epoch > 1 { #expect(encoded.crc == incremental.fullCRC, "epoch \(epoch)") }
            if let bytes = store.full(epoch) { #expect(encoded.bytes == bytes, "epoch \(epoch)") }
        }
    }

    @Test("The features that a monitor writes with follow from the map", arguments: MapStore.fixtures)
    func encodingFeatures(_ store: MapStore) throws {
        var map = OSDMap()
        for epoch in store.epochs {
            let incremental = try OSDMap.Incremental.decode(from: store.incremental(epoch))
            // A monitor takes the features from the resulting map.
            try map.apply(incremental)
            #expect(map.encodingFeatures == incremental.encodeFeatures, "epoch \(epoch)")
        }
    }

    @Test("Dumps equal osdmaptool's", arguments: MapStore.fixtures)
    func dumps(_ store: MapStore) throws {
        let map = try store.last()
        #expect(
            firstDifference(
                try MapStore.text("\(store.name).osdmap.txt"), map.printed(at: store.release)) == nil)
        guard store.release == .pacific else { return }
        let expected = try MapStore.text("\(store.name).osdmap.json")
        #expect(firstDifference(expected, CephFormatter.format(map, as: .json)) == nil)
    }

    @Test("A map built from incrementals dumps like the monitor's replies", arguments: MapStore.answered)
    func answers(_ store: MapStore) throws {
        // The monitor loaded a full map once, and the incrementals since then determine the blocklist's
        // order.
        var map = OSDMap()
        for epoch in store.epochs {
            try map.apply(try OSDMap.Incremental.decode(from: store.incremental(epoch)))
        }
        let json = "\n" + CephFormatter.format(map, as: .json, release: store.release) + "\n"
        #expect(difference(from: try MapStore.text("\(store.name).osd-dump.json"), json, in: store) == nil)
        let text = map.printed(at: store.release).split(separator: "\n").map { $0 + "\n" }.joined()
        #expect(difference(from: try MapStore.text("\(store.name).osd-dump.txt"), text, in: store) == nil)
    }

    /// The first difference between two replies, field by field. The 20.2 fixture comes from a libstdc++ with
    /// a different hash table order, so its blocklist is compared as a set.
    private func difference(from expected: String, _ found: String, in store: MapStore) -> String? {
        func lines(_ text: String) -> String {
            let lines = text.replacing("{", with: "{\n").replacing(",", with: "\n").replacing(
                "}", with: "\n}"
            )
            .split(separator: "\n")
            guard store.release == .tentacle else { return lines.joined(separator: "\n") }
            func isBlocked(_ line: Substring) -> Bool {
                line.hasPrefix("blocklist ") || line.hasPrefix("\"127.0.0.")
            }
            return (lines.filter { !isBlocked($0) } + lines.filter(isBlocked).sorted()).joined(
                separator: "\n")
        }
        return firstDifference(lines(expected), lines(found))
    }

    @Test("Placements equal osdmaptool's", arguments: MapStore.fixtures)
    func placements(_ store: MapStore) throws {
        let expected = try MapStore.text("\(store.name).osdmap-pgs.txt").split(separator: "\n").map(
            String.init
        )
        .prefix { !$0.hasPrefix("#osd") }
        #expect(try store.last().placementLines == Array(expected))
    }

    @Test("The creating PGs re-encode to their bytes", arguments: MapStore.fixtures)
    func creating(_ store: MapStore) throws {
        let creating = try CreatingPGs.decode(from: store.creating)
        // Monitors write version 2 for a nautilus map.
        let isNautilus = store.name.hasPrefix("nautilus")
        let features = isNautilus ? CephFeatures.all.subtracting(CephFeatures(rawValue: 1 << 16)) : .all
        #expect(creating.encoded(features: features) == store.creating)
        #expect(creating.createdPools.map { $0 } == (try store.last().pools.keys))
        #expect(CephFormatter.format(creating, as: .json).hasPrefix("{\"last_scan_epoch\":"))
    }

    @Test("The records stored alongside the maps re-encode to their bytes", arguments: MapStore.fixtures)
    func neighbours(_ store: MapStore) throws {
        for (key, value) in store.values(of: SnapKey.prefix) {
            #expect(
                CephEncoder.encode(try SnapValue(try #require(SnapKey(key)), from: value)) == value, "\(key)")
        }
        for (key, value) in store.values(of: "mgrstat") {
            #expect(try MgrStat.decode(from: value).encoded(level: store.release) == value, "mgrstat/\(key)")
        }
    }

    @Test("Sums over placement groups are those of the monitor's report", arguments: ["reef", "tentacle"])
    func digest(_ release: String) throws {
        let store = try #require(MapStore.fixtures.first { $0.name.hasPrefix(release) })
        let last = try #require(store.values(of: "mgrstat").max { (Int($0.key) ?? 0) < (Int($1.key) ?? 0) })
        let digest = try MgrStat.decode(from: last.value).digest
        let ours = CephFormatter.format(digest, as: .json, release: store.release)
        #expect(try PGMapFixture.text("digest-\(release).json") == ours)
    }

    @Test("The result of `osd map` is computed from name, pool and mask")
    func objectToGroup() throws {
        let map = try MapStore.fixtures[0].last()
        let pool = try #require(map.pool(named: "rbd"))
        let raw = try #require(map.pg(ofObject: "object-1", pool: pool))
        #expect(raw.description == "2.ed4f0293")
        #expect(map.pools[2]?.actualPG(raw) == PGID("2.3"))
        #expect(map.placement(of: raw).acting == [1])
        #expect(map.pg(ofObject: "x", pool: 99) == nil)
    }
}

extension OSDMap {
    /// The lines of `osdmaptool --test-map-pgs-dump-all` before its table.
    var placementLines: [String] {
        let mapper = PGMapper(self)
        var lines: [String] = []
        for (number, pool) in pools {
            lines.append("pool \(number) pg_num \(pool.pgNum)")
            for seed in 0..<pool.pgNum {
                let pg = PGID(pool: number, seed: seed)
                lines.append("\(pg) \(mapper.placement(of: pg))")
            }
        }
        return lines
    }
}
