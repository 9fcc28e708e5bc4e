import CephEncoding
import CephPlacement
import SeededRandom
import TestClusters

@testable import Consensus
@testable import Monitor
@testable import MonitorServices

/// Three monitors with modelled daemons. A seed chooses concurrent commands, late messages, dead daemons and elections.
final class BusyCluster {
    private static let settings = [
        "mon_allow_pool_delete": "true", "osd_pool_default_size": "2", "mon_osd_min_up_ratio": "0",
        "osd_pool_default_erasure_code_profile": "plugin=jerasure k=2 m=1 crush-failure-domain=osd",
        "mon_min_osdmap_epochs": "1", "paxos_service_trim_min": "1", "mon_tick_interval": "2",
        "mds_beacon_interval": "1", "mds_beacon_grace": "4", "mds_beacon_mon_down_grace": "4",
        "mon_mgr_beacon_grace": "4", "mon_nvmeofgw_beacon_grace": "4",
        "mon_nvmeofgw_skip_failovers_interval": "0",
        "mon_osd_crush_smoke_test": "false",
    ]
    private static let daemonNames = ["mds.a", "mds.b", "mgr.x", "mgr.y", "gateway.g", "gateway.h"]

    private let quorum: SteppedQuorum
    private var random: SeededRandom
    private var osds: [ModelledOSD] = []
    private var daemons: [String: any ModelledDaemon] = [:]
    /// The seconds until a dead daemon starts again.
    private var downtimes: [String: Int] = [:]
    private var clients: [CommandClient] = []
    private var watches: [FencingWatch] = []
    private var oldMaps: [OSDMap] = []
    private var existingPGs: Set<PGID> = []
    private var lastNonce = 2
    private var secondsOfIsolation = 0
    private(set) var violations: Set<String> = []

    init(seed: UInt64) throws {
        random = SeededRandom(seed: seed)
        // With Ceph's interval, more changes share an epoch.
        let pace = seed.isMultiple(of: 2) ? ["paxos_propose_interval": "1"] : [:]
        quorum = try SteppedQuorum(settings: Self.settings.merging(pace) { $1 }, release: .tentacle)
        for environment in quorum.environments { environment.logLevel = 0 }
        try setUp()
        watches = quorum.monitors.map(FencingWatch.init)
    }

    deinit { for monitor in quorum.monitors { monitor.shutDown() } }

    var replacedKinds: Set<String> { watches[0].replacedKinds }

    /// Creates the OSDs 0 to 2, the pools 1 to 3 and a file system. OSD 3 exists only in old maps.
    private func setUp() throws {
        try run((0..<4).map { #"{"prefix":"osd new","uuid":"\#(ModelledOSD.uuid(Int32($0)))","id":\#($0)}"# })
        try run(
            (0..<3).map {
                #"{"prefix":"osd crush add","id":\#($0),"weight":1.0,"args":["root=default","host=h\#($0)"]}"#
            }
                + ["g", "h"].map { #"{"prefix":"nvme-gw create","id":"\#($0)","pool":"rbd","group":"g"}"# }
                + [
                    #"{"prefix":"osd set-require-min-compat-client","version":"reef","yes_i_really_mean_it":true}"#
                ])
        for pool in ["a", "b", "c"] { try run([RoundCommands.createPool(pool)]) }
        oldMaps = [quorum.monitors[0].osdMap]
        try run([
            RoundCommands.newFilesystem, #"{"prefix":"osd purge-actual","id":3,"yes_i_really_mean_it":true}"#,
        ])
        osds = (0..<3).map { ModelledOSD($0, in: quorum) }
    }

    private func run(_ commands: [String]) throws {
        let clients = commands.map { CommandClient(TracedCommand(json: $0), nonce: nextNonce(), in: quorum) }
        for _ in 0..<10 where clients.contains(where: { $0.code == nil }) {
            try quorum.advance(seconds: 1)
            for client in clients { _ = client.poll() }
        }
        for client in clients where client.code != 0 {
            violations.insert(
                "\(client.command.json) got \(client.code.map(String.init) ?? "no reply") in a calm cluster")
        }
    }

    private func nextNonce() -> Int {
        lastNonce += 1
        return lastNonce
    }

    // MARK: Running

    /// - Parameter isCalm: whether only the daemons' regular messages are sent.
    func pass(seconds: Int, isCalm: Bool) throws {
        for _ in 0..<seconds {
            secondsOfIsolation -= 1
            if secondsOfIsolation <= 0 { quorum.isolated = nil }
            for osd in osds { osd.work(existing: &existingPGs) }
            try runDaemons()
            for _ in 0..<4 {
                try quorum.advanceClocks()
                if !isCalm { disturb() }
                while try quorum.deliver() {
                    watch()
                    // Some requests and elections meet a proposal that is in progress.
                    if !isCalm, Int.random(in: 0..<12, using: &random) == 0 { disturb() }
                }
            }
            quorum.peerMessages = []
            oldMaps = [oldMaps[0]] + oldMaps.dropFirst().suffix(3) + [quorum.monitors[0].osdMap]
        }
    }

    private func runDaemons() throws {
        for name in Self.daemonNames {
            downtimes[name, default: 0] -= 1
            guard downtimes[name, default: 0] <= 0 else { continue }
            let daemon = try daemons[name] ?? start(name)
            daemons[name] = daemon.beat() ? daemon : nil
        }
    }

    private func start(_ name: String) throws -> any ModelledDaemon {
        let id = String(name.suffix(1))
        if name.hasPrefix("mds") { return ModelledMDS(id, nonce: nextNonce(), in: quorum) }
        if name.hasPrefix("mgr") { return ModelledManager(id, nonce: nextNonce(), in: quorum) }
        return try ModelledGateway(id, nonce: nextNonce(), in: quorum)
    }

    private func disturb() {
        switch Int.random(in: 0..<100, using: &random) {
        case 0..<35: sendCommands()
        case 35..<70: sendLateMessage()
        case 70..<77: killDaemon()
        case 77: callElection()
        default: break
        }
    }

    private func sendCommands() {
        send(TracedCommand.random(clients.count, using: &random))
    }

    /// Commands that build on each other go to one monitor, so that they arrive together.
    private func send(_ commands: [TracedCommand]) {
        let nonce = nextNonce()
        clients += commands.map { CommandClient($0, nonce: nonce, in: quorum) }
    }

    private func sendLateMessage() {
        guard let old = oldMaps.randomElement(using: &random) else { return }
        osds.randomElement(using: &random)?.sendLateMessage(from: old, using: &random)
    }

    private func killDaemon() {
        guard let name = Self.daemonNames.randomElement(using: &random) else { return }
        daemons[name] = nil
        downtimes[name] = Int.random(in: 0..<12, using: &random)
    }

    private func callElection() {
        guard quorum.isolated == nil, let leader = quorum.monitors.first(where: \.isLeader) else { return }
        if Bool.random(using: &random) { return leader.turn { leader.member.bootstrap() } }
        quorum.isolated = leader.rank
        secondsOfIsolation = Int.random(in: 1..<6, using: &random)
    }

    // MARK: Invariants

    private func watch() {
        violations.formUnion(quorum.monitors.compactMap(Self.checkNextMap))
        for index in watches.indices { violations.formUnion(watches[index].check()) }
        for client in clients where client.code == nil {
            violations.formUnion(
                [client.poll(), client.checkIsAtomic(on: quorum.monitors[0])].compactMap(\.self))
            if client.code == 0, !client.command.followUps.isEmpty { send(client.command.followUps) }
        }
    }

    /// The leader checks changes against its next map, while all others get theirs from the incremental.
    private static func checkNextMap(of monitor: Monitor) -> String? {
        let service = monitor.services.osdMaps
        guard service.hasPending, !service.pending.isEmpty else { return nil }
        let next = service.pending.next
        var applied = service.committed
        do {
            try applied.apply(service.pending.incremental)
        } catch {
            return "the pending incremental e\(next.epoch) does not apply"
        }
        // These fields differ by design: the encoder sets the time, and the CRUSH map is not encoded yet.
        applied.modified = next.modified
        for osd in applied.osdXInfos.indices {
            applied.osdXInfos[osd].downStamp = next.osdXInfos[osd].downStamp
        }
        applied.crush = next.crush
        applied.crushVersion = next.crushVersion
        applied.newRemovedSnaps = next.newRemovedSnaps
        return applied == next ? nil : "the next map e\(next.epoch) differs from its incremental's result"
    }

    /// Lets the cluster settle, and checks what its users have then.
    func finish() throws {
        let lastBusyEpoch = quorum.monitors.map(\.osdMap.epoch).max() ?? 0
        try pass(seconds: max(secondsOfIsolation, 0) + 3, isCalm: true)
        for _ in 0..<20 where !quorum.monitors.allSatisfy({ $0.quorum.count == 3 && $0.isInQuorum }) {
            try pass(seconds: 2, isCalm: true)
        }
        // An erasure coded PG needs all three OSDs, and the newest epoch is never trimmed.
        try run([RoundCommands.state("in", 0), #"{"prefix":"osd set","key":"noscrub"}"#])
        try run([#"{"prefix":"osd unset","key":"noscrub"}"#])
        for _ in 0..<15 where !unfinishedWork(after: lastBusyEpoch).isEmpty {
            try pass(seconds: 2, isCalm: true)
        }
        violations.formUnion(unfinishedWork(after: lastBusyEpoch))
        for (monitor, environment) in zip(quorum.monitors, quorum.environments) {
            violations.formUnion(
                clients.compactMap { $0.checkReply(on: monitor) ?? $0.checkIsAtomic(on: monitor) })
            violations.formUnion(environment.lines.filter { $0.contains("discarding") })
            if let failure = environment.failure { violations.insert(failure) }
        }
    }

    private func unfinishedWork(after epoch: UInt32) -> [String] {
        let monitor = quorum.monitors[0]
        let pgs = monitor.osdMap.pools.flatMap { id, pool in (0..<pool.pgNum).map { PGID(pool: id, seed: $0) }
        }
        let missing = pgs.filter { !existingPGs.contains($0) }.map { "PG \($0) was never created" }
        let first = monitor.services.osdMaps.firstCommitted
        return missing + (first < epoch ? ["the maps from e\(first) to e\(epoch) are not trimmed"] : [])
    }
}
