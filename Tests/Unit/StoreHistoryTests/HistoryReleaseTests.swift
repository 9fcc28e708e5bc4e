import CephCluster
import CephCommon
import CephEncoding
import Foundation
import NIOCore
import TestSupport
import Testing

/// Tests changes that exist only in 18.2 and later.
@Suite struct HistoryReleaseTests {
    private func tentacle<T: CephRecord>(_ path: String, as type: T.Type = T.self) throws -> T {
        try T.decode(from: ByteBuffer(bytes: try Fixtures.data("tentacle/\(path)")))
    }

    @Test func `Added and removed gateways are reported`() throws {
        let store = HistoryStore()
        for version: UInt64 in [1, 3, 5] {
            try store.commit(
                "nvmeofgw", version, try tentacle("nvmeofgw/\(version)", as: NVMeofMap.self),
                release: .tentacle
            )
        }
        var map: NVMeofMap = try tentacle("nvmeofgw/5")
        map.epoch = 6
        map.groups[Pair("gw", "group1")]?.gateways["gw2"] = nil
        map.groups[Pair("gw", "group1")]?.gateways["gw1"]?.administration.location = "paris"
        try store.commit("nvmeofgw", 6, map, release: .tentacle)
        let place = "in group 'group1' of pool 'gw'"
        #expect(
            try store.lines("nvmeofgw") == [
                "nvmeofgw 1: no gateway",
                "nvmeofgw 3: gateway gw1 added \(place), owns ANA group 1; gateways tell what changed in their beacons",
                "nvmeofgw 5: gateway gw2 added \(place), owns ANA group 2",
                "nvmeofgw 6: gateway gw2 gone \(place); gateway gw1 location none → paris",
            ])
    }

    @Test func `A changed cipher is reported`() throws {
        let store = HistoryStore()
        var map: MonMap = try tentacle("monmap/1")
        try store.commit("monmap", 1, map, release: .tentacle)
        map.epoch = 2
        map.ciphers.preferred = .aes
        map.ciphers.allowed = [.aes, .aes256k]
        try store.commit("monmap", 2, map, release: .tentacle)
        #expect(
            try store.lines("monmap").last
                == "monmap 2: auth_allowed_ciphers aes256k → aes, aes256k; auth_preferred_cipher aes256k → aes"
        )
    }
}
