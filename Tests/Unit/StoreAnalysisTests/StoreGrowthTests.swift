import NIOCore
import StoreAnalysis
import Testing

/// Tests the explanation of why a store is large.
@Suite struct StoreGrowthTests {
    @Test func `large changes are attributed to the owners of their keys`() throws {
        let world = HistoryStore()
        for number in 0..<40 {
            let value = ByteBuffer(repeating: UInt8(number), count: 1 << 20)
            try world.commit(
                ("mon_config_key", "mgr/devicehealth/sda", value),
                ("osdmap", "\(number)", ByteBuffer(repeating: 0, count: 1000)))
        }
        let sizes: [String: UInt64] = ["paxos": 40 << 20, "mon_config_key": 1 << 20, "osdmap": 40_000]
        let reasons = StoreGrowth(world.store, sizes: sizes, onDisk: 41 << 20).reasons
        #expect(
            reasons.map(\.sentence) == [
                "the last 40 Paxos versions use 40 MiB; the largest share is for 'mon_config_key/mgr/devicehealth' (40 MiB)"
            ])
        #expect(reasons.first?.advice.contains("repeatedly writes large values") == true)
        #expect(StoreGrowth(world.store, sizes: ["paxos": 1 << 20], onDisk: 1 << 20).reasons.isEmpty)
    }
}
