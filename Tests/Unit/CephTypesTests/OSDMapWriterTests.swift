import CephCommon
import CephEncoding
import Testing

@testable import CephPlacement

/// Tests encoding that reuses the unchanged parts of the previous map.
@Suite struct OSDMapWriterTests {
    private func map() throws -> OSDMap {
        var map = OSDMap()
        map.epoch = 5
        map.requireOSDRelease = .pacific
        map.setMaxOSD(40)
        for osd in 0..<40 {
            map.osdStates[osd] = [.exists, .up]
            map.clientAddresses[osd] = EntityAddressVector([
                EntityAddress(kind: .msgr2, socket: .ipv4(10, 0, 0, UInt8(osd), port: 6800))
            ])
        }
        map.pools[1] = PGPool()
        map.poolNames[1] = "one"
        return map
    }

    @Test func `A map has the same bytes whether or not earlier maps were written first`() throws {
        var writer = OSDMapWriter()
        var map = try map()
        let changes: [(inout OSDMap) -> Void] = [
            { _ in }, { $0.osdWeights[3] = 7 }, { $0.pools[2] = PGPool() }, { $0.setMaxOSD(50) },
            { $0.clientAddresses[4] = EntityAddressVector() }, { $0.osdXInfos[4].deadEpoch = 9 },
            { $0.pgUpmapItems[PGID(pool: 1, seed: 2)] = [Pair(1, 2)] }, { $0.allowCrimson = true },
            { $0.crush.typeNames[0] = "osd" }, { $0.setMaxOSD(3) },
        ]
        for change in changes {
            map.epoch += 1
            change(&map)
            for features in [map.encodingFeatures, map.encodingFeatures, .nautilus] {
                let (bytes, crc) = writer.write(map, features: features)
                let alone = map.encodedWithCRC(features: features)
                #expect(bytes == alone.bytes && crc == alone.crc)
            }
        }
    }

    @Test func `Removing the parts shared with another map leaves the parts that differ`() throws {
        let before = try map()
        var after = before
        after.osdWeights[3] = 7
        let rest = after.withoutParts(of: before)
        #expect(rest.osdWeights == after.osdWeights)
        #expect(rest.osdStates.isEmpty && rest.pools.isEmpty && rest.clientAddresses.isEmpty)
        let read = try OSDMap.decode(from: rest.encodedWithCRC(features: after.encodingFeatures).bytes)
        #expect(read.osdWeights == after.osdWeights)
    }

    @Test func `Upmaps are rechecked when something that they depend on changes`()
        throws
    {
        let map = try map()
        func keeps(_ change: (inout OSDMap.Incremental) -> Void) -> Bool {
            var incremental = OSDMap.Incremental()
            change(&incremental)
            return incremental.keepsUpmaps(of: map)
        }
        #expect(keeps { $0.newFlags = 1 } && keeps { $0.newState[3] = .up })
        #expect(keeps { $0.newUpClient[3] = EntityAddressVector() })
        #expect(!keeps { $0.newUpClient[70] = EntityAddressVector() })
        #expect(!keeps { $0.newWeight[3] = 0 } && !keeps { $0.newState[3] = .exists })
        #expect(
            !keeps { $0.newPools[1] = PGPool() } && !keeps { $0.newPGUpmap[PGID(pool: 1, seed: 1)] = [1] })
    }
}
