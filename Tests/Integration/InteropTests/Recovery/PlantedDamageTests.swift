import DamagedStores
import Foundation
import MonitorHarness
import MonitorStore
import TestSupport
import Testing

/// Injects each kind of corruption that the store check finds, repairs it, and starts that release's
/// `ceph-mon` on the result.
@Suite(.tier(.ceph), .enabled(if: CephMonitor.isInstalled, "Ceph's programs are not installed"), .serialized)
struct PlantedDamageTests {
    private struct Release {
        let small: SmallStore
        let engine: StoreEngine
        let root: CephRoot?
    }

    private static let releases: [Release] =
        [Release(small: .pacific, engine: .leveldb, root: nil)]
        + [(SmallStore.reef, CephRoot.reef), (.tentacle, .tentacle)].compactMap { small, root in
            root.map { Release(small: small, engine: .rocksdb, root: $0) }
        }

    private static func damages(of small: SmallStore) -> [PlantedDamage] {
        let mended = PlantedDamage.all(in: small).filter { $0.outcome == .mended }
        guard Tier.current < .all else { return mended }
        return mended.enumerated().filter { $0.offset % 16 == 0 }.map(\.element)
    }

    @Test(arguments: releases.flatMap { release in damages(of: release.small).map { (release, $0) } })
    private func `ceph-mon starts on each repaired store`(release: Release, damage: PlantedDamage) throws {
        let directory = try TemporaryDirectory()
        let store = try directory.copy(of: release.small.path, as: "mon")
        let damaged = try DamagedStore(release.small)
        try damage.plant(damaged)
        try FileManager.default.removeItem(atPath: "\(store)/store.db")
        try FileManager.default.createDirectory(
            atPath: "\(store)/store.db", withIntermediateDirectories: false)
        try PreparedStore.write(damaged.store, to: "\(store)/store.db", release.engine)

        let address = try "[v2:127.0.0.1:\(CephMonitor.freePort()),v1:127.0.0.1:\(CephMonitor.freePort())]"
        let repaired = store + ".repaired"
        try tool(store, "repair")
        try tool(repaired, "monmap", "--move", "a=\(address)")
        let fsid = try tool(repaired, "ask", "fsid").trimmingCharacters(in: .whitespacesAndNewlines)
        let monitor = try CephMonitor(dataDirectory: repaired, known: (fsid, address), root: release.root)
        let written = try monitor.ceph("config-key", "set", "after", "repair")
        #expect(written.status == 0, "\(written.errorText)")
        monitor.stop()
        try tool(repaired, "check")
    }

    @discardableResult
    private func tool(_ arguments: String...) throws -> String {
        let result = try Program.run(Program.built("monstore-tool"), arguments)
        #expect(result.status == 0, "\(arguments): \(result.text)\(result.errorText)")
        return result.text
    }
}
