import CephCluster
import CephEncoding
import CephMessages
import CephPlacement
import Consensus
import ConsensusTypes
import MonitorStore
import NIOCore
import TestClusters
import Testing

@testable import CephCommands
@testable import MonitorServices

/// Restarts on a store whose OSD maps are incomplete or corrupt.
@Suite struct MapLoadingTests {
    private let cluster: OSDCluster
    private let newest: UInt64

    init() throws {
        cluster = try OSDCluster(osds: 2)
        newest = UInt64(cluster.map.epoch)
        cluster.monitor.shutDown()
    }

    private func restart(after change: (inout StoreTransaction) throws -> Void) throws -> OSDMap {
        var transaction = StoreTransaction()
        try change(&transaction)
        try cluster.environment.memory.apply(transaction)
        return try StubMonitor.started(in: cluster.environment).osdMap
    }

    @Test func `a trimmed store without full_latest starts from its newest full map`() throws {
        let map = try restart {
            $0.put("osdmap", "first_committed", version: 3)
            for key in ["full_latest", "full_\(newest)", "1", "2"] { $0.erase("osdmap", key) }
        }
        #expect(map.epoch == cluster.map.epoch)
        #expect(map.flags == cluster.map.flags)
    }

    @Test func `an incremental map with a wrong checksum stops the start`() throws {
        var bytes = try #require(cluster.environment.memory.value(of: StoreKey("osdmap", "\(newest)")))
            .byteArray
        // A byte of the fsid.
        bytes[14] ^= 1
        let error = #expect(throws: MonitorStartError.self) {
            try restart {
                $0.put("osdmap", newest, ByteBuffer(bytes: bytes))
                $0.put("osdmap", "full_latest", version: newest - 1)
            }
        }
        #expect(error?.description.contains("wrong checksum") == true)
    }
}
