import CephCluster
import CephEncoding
import CephPlacement
import ConsensusTypes
import TestClusters
import Testing

@testable import CephCommands
@testable import MonitorServices

/// If many OSD maps must be kept, only some are stored in full, and the others are rebuilt on demand.
@Suite struct PrunedMapsTests {
    @Test func `every epoch can be read from pruned maps, also after some were trimmed`() throws {
        let options = MonitorOptions([
            "mon_min_osdmap_epochs": "20", "mon_osdmap_full_prune_min": "40",
            "mon_osdmap_full_prune_interval": "10",
            "mon_osdmap_full_prune_txsize": "20", "paxos_service_trim_min": "1",
        ])
        let (monitor, environment) = try StubMonitor.newCluster(options: options, release: .reef)
        let service = monitor.services.osdMaps
        func change(_ count: Int) throws {
            for number in 0..<count {
                _ = try monitor.ask("osd \(number % 2 == 0 ? "set" : "unset")", ["key": .string("noup")])
            }
        }
        func expectAllMaps() throws {
            let stored = try (service.firstCommitted...service.lastCommitted).filter {
                try service.value(service.fullKey($0)) != nil
            }
            #expect(UInt64(stored.count) < service.lastCommitted - service.firstCommitted)
            for epoch in service.firstCommitted...service.lastCommitted {
                let answer = try monitor.ask("osd getmap", ["epoch": .int(Int64(epoch))])
                let map = try CephDecoder.decode(OSDMap.self, from: answer.output)
                #expect(UInt64(map.epoch) == epoch)
            }
        }
        func configure(_ name: String, _ value: String) throws {
            _ = try monitor.ask(
                "config set", ["who": "mon", "name": .string(name), "value": .string(value)])
        }
        func trim(to target: UInt64) throws {
            try configure("mon_osd_force_trim_to", "\(target)")
            try configure("mon_debug_block_osdmap_trim", "false")
            try change(2)
            try environment.advance(by: .seconds(20))
        }

        try configure("mon_debug_block_osdmap_trim", "true")
        try change(150)
        #expect(service.firstCommitted == 1)
        let pinned = try #require(service.history.manifest).pinned.map { UInt64($0) }
        #expect(pinned == Array(stride(from: 1, through: pinned.last ?? 0, by: 10)))
        #expect(pinned.count > 10)
        try expectAllMaps()

        // Trim to a pinned map, to a pruned map, and to the end.
        try trim(to: pinned[1])
        #expect(service.firstCommitted == pinned[1])
        #expect(service.history.manifest?.firstPinned == pinned[1])
        try expectAllMaps()
        try trim(to: pinned[3] - 1)
        #expect(service.history.manifest?.pinned.prefix(2).map(\.self) == [pinned[3] - 1, pinned[3]])
        try expectAllMaps()
        try trim(to: 0)
        #expect(service.lastCommitted - service.firstCommitted <= 22)
        #expect(service.history.manifest == nil)
    }
}
