import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import CephPlacement
import Messenger
import NIOCore
import SeededRandom

/// All simulated OSDs, and the one copy of the osdmap that they share.
@MainActor final class Fleet {
    let network: FleetNetwork
    let layout: FleetLayout
    let admin: FleetSession
    var pgs = FleetPGs()
    private(set) var osds: [FleetOSD] = []
    private var keyring = KeyRing()
    /// The placement that the next CRUSH map will cause.
    private var nextPlacement: [PGID: [Int32]]?
    private var random = SeededRandom(seed: 1)
    /// The reason why the osdmap cannot be followed any more.
    private(set) var failure: (any Error)?

    init(_ layout: FleetLayout, on network: FleetNetwork) async throws {
        (self.layout, self.network, admin) = (layout, network, network.adminSession(readsMaps: true))
        pgs.map = try OSDMap.decode(from: try await admin.command("osd getmap").output)
        admin.onOpen = { [unowned self] in admin.requestMaps(from: map.epoch + 1, once: false) }
        admin.onMessage = { [unowned self] message in
            do { try receive(message) } catch { failure = error }
        }
        admin.onOpen()
    }

    var map: OSDMap { _read { yield pgs.map } }
    subscript(osd: Int32) -> FleetOSD? { osds.indices.contains(Int(osd)) ? osds[Int(osd)] : nil }
    func upThru(of osd: Int32) -> UInt32 { map.exists(osd) ? map.osdInfos[Int(osd)].upThru : 0 }
    func addresses(of osd: Int32) -> EntityAddressVector {
        map.exists(osd) ? map.clientAddresses[Int(osd)] : EntityAddressVector()
    }
    func randomSeconds(upTo limit: Double) -> Double { .random(in: 0...limit, using: &random) }

    /// Makes a stopped OSD for each one in the map, and sends each OSD's beacon every five minutes from now on.
    func adoptOSDs(keys: KeyRing) {
        keyring = keys
        osds = zip(0..<layout.osds, map.osdUUIDs).map { FleetOSD($0, uuid: $1, in: self) }
        Task {
            for second in 0... {
                try await Task.sleep(for: .seconds(1))
                for index in stride(from: second % 300, to: osds.count, by: 300) { osds[index].sendBeacon() }
            }
        }
    }

    func configuration(of osd: Int32) -> MonClientConfiguration {
        var configuration = network.target
        (configuration.name, configuration.number, configuration.keyring) = (
            AuthEntityName(.osd, "\(osd)"), Int64(osd), keyring
        )
        configuration.subscriptions = ["config": .init(), "mgrmap": .init(), "osd_pg_creates": .init()]
        return configuration
    }

    /// Computes the placement for a CRUSH map ahead of time, so that the measurement does not include that work.
    func expect(_ crush: CrushMap) {
        var next = map
        next.crush = crush
        nextPlacement = FleetPGs.placement(in: next)
    }

    /// Runs `action` for each item at a random time within a period.
    func spread<Item: Sendable>(
        _ items: some Sequence<Item>, over seconds: Double,
        _ action: @escaping @MainActor (Item) async throws -> Void
    ) async throws {
        let began = ContinuousClock.now
        let schedule = items.map { ($0, randomSeconds(upTo: seconds)) }.sorted { $0.1 < $1.1 }
        // A task group searches all its tasks whenever one ends, so each task is added only when it is due.
        try await withThrowingDiscardingTaskGroup { group in
            for (item, delay) in schedule {
                let due = began + .seconds(delay)
                if due > .now { try await Task.sleep(until: due) } else { await Task.yield() }
                group.addTask { try await action(item) }
            }
        }
    }

    /// Waits until every running OSD is up, and has the `up_thru` and `pg_temp` that it needs.
    func settle() async throws {
        try await waitUntil { nextPlacement == nil && pgs.isSettled && osds.allSatisfy { $0.isSettled } }
    }

    /// Describes what ``settle()`` is waiting for.
    var outstanding: String {
        "at osdmap e\(map.epoch), \(osds.count { !$0.isSettled }) OSDs wait for a map, \(osds.count { $0.lacksSession }) have no session, "
            + "\(map.osdCount - map.upOSDCount) are down, and \(pgs.backfills.count) backfills have \(map.pgTemp.count) pg_temp entries"
    }

    /// Waits until the fleet has the monitors' newest map.
    func catchUp() async throws {
        struct Statistics: Decodable { let epoch: UInt32 }
        let epoch = try await admin.command("osd stat").decoded(as: Statistics.self, command: "osd stat")
            .epoch
        try await waitUntil { map.epoch >= epoch }
    }

    private func receive(_ message: MessageEnvelope) throws {
        guard let maps = message.body as? MOSDMap else { return }
        while let bytes = maps.incrementalMaps[map.epoch + 1] {
            try apply(OSDMap.Incremental.decode(from: bytes))
        }
    }

    private func apply(_ incremental: OSDMap.Incremental) throws {
        var changed = incremental.newPGTemp.filter { map.pgTemp[$0.key] ?? [] != $0.value }.keys
        try pgs.map.apply(incremental)
        for osd in incremental.newUpClient.keys { self[osd]?.noteUp() }
        for osd in incremental.newUpClient.keys + incremental.newState.filter({ $0.value.contains(.up) }).keys
        {
            changed += pgs.held(by: osd)
        }
        if incremental.crush.readableBytes > 0, let placement = nextPlacement.take() {
            pgs.move(to: placement, backfilling: true)
            changed += pgs.backfills.keys
        }
        for pg in changed { pgs.primary(of: pg).flatMap { self[$0] }?.beginInterval(of: pg) }
    }
}
