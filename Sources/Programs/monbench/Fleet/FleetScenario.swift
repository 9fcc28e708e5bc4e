import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import CephPlacement

/// The events that `monbench fleet` measures.
enum FleetScenario: String, CaseIterable, Encodable {
    case boot, rack, flap, backfill, logs, readers, snapshots
}

/// Plays the scenarios. Each begins and ends with all OSDs up and no backfill in progress.
@MainActor struct FleetScenarios {
    let fleet: Fleet
    /// The period over which a scenario spreads its events.
    let seconds: Double

    /// Does the work that is not measured, and returns the rest.
    func prepare(_ scenario: FleetScenario) async throws -> @MainActor () async throws -> Void {
        switch scenario {
        case .boot:
            for osd in fleet.osds { await osd.kill() }
            return { try await fleet.spread(fleet.osds, over: seconds) { try await $0.start() } }
        case .rack: return loseAndRestoreRack
        case .flap: return flap
        case .backfill:
            let crush = try fleet.layout.crush(firstRackWeight: 2)
            fleet.expect(crush)
            return { try await backfill(after: crush) }
        case .logs: return floodLog
        case .readers: return read
        case .snapshots:
            try await addUpmaps()
            return takeSnapshots
        }
    }

    private func loseAndRestoreRack() async throws {
        let lost = fleet.layout.firstRack.compactMap { fleet[$0] }
        var reports: [Int32: [Int32]] = [:]
        for osd in lost {
            await osd.kill()
            for peer in fleet.pgs.peers(of: osd.id) { reports[peer, default: []].append(osd.id) }
        }
        try await fleet.spread(reports.sorted { $0.key < $1.key }, over: seconds / 4) { peer, suspects in
            for suspect in suspects { fleet[peer]?.report(suspect) }
        }
        try await waitUntil { !lost.contains { fleet.map.isUp($0.id) } }
        try await fleet.settle()
        try await fleet.spread(lost, over: seconds / 2) { try await $0.start() }
    }

    /// Up to five OSDs restart three times each.
    private func flap() async throws {
        try await concurrently(fleet.osds.suffix(min(5, fleet.osds.count / 4))) { osd in
            for _ in 0..<3 {
                try await fleet.spread([osd], over: seconds / 6) { try await $0.stop() }
                try await fleet.spread([osd], over: seconds / 6) { try await $0.start() }
                try await waitUntil { osd.state == .active }
            }
        }
    }

    private func backfill(after crush: CrushMap) async throws {
        try await fleet.admin.command("osd setcrushmap", input: crush.encoded())
        try await fleet.settle()
        try await fleet.spread(fleet.pgs.backfills.keys, over: seconds) { pg in
            fleet.pgs.finishBackfill(of: pg)
            fleet.pgs.primary(of: pg).flatMap { fleet[$0] }?.finishBackfill(of: pg)
        }
    }

    /// Every OSD logs a slow request every two seconds. A client follows the log until it has seen each OSD's last line.
    private func floodLog() async throws {
        let (watcher, rounds) = (fleet.network.adminSession(), max(Int(seconds) / 2, 1))
        var finished: Set<Int64> = []
        var next: UInt64 = 0
        watcher.onOpen = { [unowned watcher] in
            watcher.send(MMonSubscribe(what: ["log-warn": .init(start: next)]))
        }
        watcher.onMessage = { message in
            guard let log = message.body as? MLog else { return }
            next = log.paxos.version + 1
            for entry in log.entries where entry.sequence == rounds && entry.rank.type == .osd {
                finished.insert(entry.rank.number)
            }
        }
        try await watcher.command("fsid")
        try await watcher.command("log", #""logtext":["monbench: the log flood begins"]"#)
        for _ in 0..<rounds {
            try await fleet.spread(fleet.osds, over: min(seconds, 2)) {
                let object = (0..<4).map { _ in String(UInt64.random(in: 0...UInt64.max), radix: 16) }
                    .joined()
                $0.log(
                    "slow request: a write of 4096 bytes to rbd_data.\(object) is waiting for its replicas")
            }
        }
        try await waitUntil { finished.count == fleet.osds.count }
        await watcher.close()
    }

    /// Four clients repeat the queries of dashboards and orchestrators, without a pause.
    private func read() async throws {
        try await concurrently(0..<4) { _ in
            let reader = fleet.network.adminSession()
            for _ in 0..<max(Int(seconds) / 4, 1) {
                for query in ["versions", "osd metadata", "osd dump", "osd tree", "node ls", "status"] {
                    try await reader.command(query)
                }
            }
            await reader.close()
        }
    }

    /// Moves one replica of every fifth PG within its host. The data moves at once.
    private func addUpmaps() async throws {
        try await concurrently(fleet.pgs.placement.filter { $0.key.seed % 5 == 0 }, width: 4000) { pg, osds in
            guard let osd = osds.last, case let target = fleet.layout.neighbor(of: osd), target != osd else {
                return
            }
            try await fleet.admin.command("osd pg-upmap-items", #""pgid":"\#(pg)","id":[\#(osd),\#(target)]"#)
        }
        try await fleet.catchUp()
        fleet.pgs.move(to: FleetPGs.placement(in: fleet.map), backfilling: false)
    }

    /// Creates five RBD snapshots per second.
    private func takeSnapshots() async throws {
        let client = fleet.network.adminSession()
        let request = MPoolOp(
            fsid: fleet.map.fsid, pool: UInt32(clamping: fleet.map.pools.first?.key ?? 0),
            op: MPoolOp.Op.createUnmanagedSnap.rawValue)
        var unanswered: Set<UInt64> = []
        var refusal: UInt32?
        client.onOpen = { [unowned client] in for tid in unanswered { client.send(request, tid: tid) } }
        client.onMessage = { message in
            guard let reply = message.body as? MPoolOpReply else { return }
            unanswered.remove(message.tid)
            if reply.replyCode != 0 { refusal = reply.replyCode }
        }
        try await client.connect()
        try await fleet.spread(1...UInt64(seconds * 5), over: seconds) { tid in
            unanswered.insert(tid)
            client.send(request, tid: tid)
        }
        try await waitUntil { unanswered.isEmpty }
        await client.close()
        if let refusal { throw BenchError("the monitors refused a snapshot (\(Int32(bitPattern: refusal)))") }
    }
}
