import CephCluster
import CephCommands
import CephCommon
import CephEncoding
import CephMessages
import CephPlacement
import ConsensusTypes
import MonitorStore
import TestClusters
import Testing

@testable import MonitorServices

/// Each service alone: a request goes in, a transaction comes out, and a second instance that reads it has the same state.
@Suite struct ReplayTests {
    private let others = OtherServices()

    private struct Replicas<Service: PaxosService> {
        let leader: LoneService<Service>
        let peon: LoneService<Service>

        init(_ make: @escaping (ServiceContext) -> Service) throws {
            (leader, peon) = (try LoneService(as: .leader, make), try LoneService(as: .peon, make))
            if leader.service.hasInitialState {
                try commit(leader.transaction(after: leader.service.createInitial))
            }
        }

        func commit(_ transaction: StoreTransaction) throws {
            try leader.apply(transaction)
            try peon.apply(StoreTransaction.decode(from: CephEncoder.encode(transaction)))
        }

        /// Checks that a change is visible only after its commit, and then on both instances. Returns the new state.
        func replay<State: Equatable>(
            _ state: (LoneService<Service>) throws -> State,
            after change: (LoneService<Service>) throws -> Void
        ) throws -> State {
            let before = try state(leader)
            let transaction = try leader.transaction { try change(leader) }
            #expect(try state(leader) == before)
            try commit(transaction)
            let after = try state(peon)
            #expect(after != before)
            #expect(try state(leader) == after)
            return after
        }
    }

    private static func soleMember(of context: ServiceContext) -> SoleMember {
        guard let member = context.quorum as? SoleMember else { preconditionFailure("not a LoneService") }
        return member
    }

    @Test func `a config key is replayed`() throws {
        let value = try Replicas(KeyValueService.init).replay {
            try $0.service.storedValue("color")
        } after: {
            try $0.run("config-key set", ["key": "color", "val": "blue"])
        }
        #expect(value?.cephText == "blue")
    }

    @Test func `a log line is replayed, and goes to the peon's log file`() throws {
        let pair = try Replicas { LogService(context: $0) { 0 } }
        let text = try pair.replay {
            try $0.output("log last")
        } after: {
            try $0.run("log", ["logtext": .strings(["hello"])])
        }
        #expect(text?.contains("hello") == true)
        guard case .writeLogFile(let lines) = pair.peon.effects.last else {
            throw CommandError(.noEntry, "no line for the log file")
        }
        #expect(lines.map(\.message) == ["hello"])
    }

    @Test func `a new monitor is replayed`() throws {
        let map = try Replicas(MonMapService.init).replay(\.member.monmap) {
            try $0.run("mon add", ["name": "b", "addr": "10.0.0.2"])
        }
        #expect(map.ranks == ["a", "b"] && map.epoch == 2)
    }

    @Test func `a new key is replayed`() throws {
        let pair = try Replicas {
            AuthService(context: $0, monMaps: others, acceptsClients: { true })
        }
        let keys = try pair.replay(\.service.state.keys.secrets) {
            try $0.run("auth get-or-create", ["entity": "client.x", "caps": .strings(["mon", "allow r"])])
        }
        #expect(keys[AuthEntityName(.client, "x")]?.capTexts.first?.1 == "allow r")
    }

    @Test func `an option is replayed, and reported to the monitor`() throws {
        let pair = try Replicas {
            ConfigService(
                context: $0, keys: StubConfigKeys($0.environment.store), crush: { MapFacts(OSDMap()) },
                managerModules: { [] })
        }
        var transaction = try pair.leader.transaction {
            try pair.leader.run("config set", ["who": "mon", "name": "mon_max_osd", "value": "77"])
        }
        transaction.append(try #require(pair.leader.service.keys as? StubConfigKeys).changes)
        try pair.commit(transaction)
        #expect(try pair.peon.output("config dump") == pair.leader.output("config dump"))
        guard case .optionsCommitted(let values) = pair.peon.effects.last else {
            throw CommandError(.noEntry, "no options for the monitor")
        }
        #expect(values["mon_max_osd"] == "77")
    }

    /// An osdmap with the pools `m` and `d`.
    private func osdMaps() throws -> Replicas<OSDMapService> {
        let pair = try Replicas { context in
            OSDMapService(
                context: context,
                .init(
                    sessions: Self.soleMember(of: context), monMaps: others, secretKeepers: [],
                    auth: { _ in nil }, isUsedByFileSystem: { _ in false },
                    digest: { PGMapDigest() }, managerReport: { (0, PGMapDigest()) }))
        }
        for name in ["m", "d"] {
            _ = try pair.replay {
                CephEncoder.encode($0.service.committed, level: .tentacle)
            } after: {
                try $0.run("osd pool create", ["pool": .string(name), "pg_num": .int(1)])
            }
        }
        return pair
    }

    @Test func `new pools and OSDs are replayed`() throws {
        let pair = try osdMaps()
        _ = try pair.replay {
            CephEncoder.encode($0.service.committed, level: .tentacle)
        } after: {
            try $0.run("osd new", ["uuid": .string("\(OSDCluster.uuid(0))")])
        }
        let map = pair.peon.service.committed
        #expect(map.epoch == 4 && map.pool(named: "d") == 2 && map.exists(0))
    }

    @Test func `a file system waits for the osdmap, tags its pools, and is replayed`() throws {
        others.committed = try osdMaps().peon.service.committed
        let pair = try Replicas { MDSMapService(context: $0, osdMaps: others) }
        let arguments: [String: CommandValue] = ["fs_name": "f", "metadata": "m", "data": "d"]
        others.isWriteable = false
        #expect(throws: Retry.self) {
            try pair.leader.transaction { try pair.leader.run("fs new", arguments) }
        }
        others.isWriteable = true
        let map = try pair.replay(\.service.map) { try $0.run("fs new", arguments) }
        #expect(map.usesPool(1) && map.usesPool(2))
        #expect(others.changes == ["2 has data of f", "1 has metadata of f"])
    }

    @Test func `a failed manager is blocklisted, and its failure is replayed`() throws {
        let pair = try Replicas {
            MgrService(
                context: $0,
                .init(
                    blocklist: others, osdCount: { 0 }, sessions: { [] },
                    health: { HealthReport(checks: HealthCheckMap(), mutes: [:]) }, dumpStatus: { _ in }))
        }
        let addresses = try #require(EntityAddressVector("v2:127.0.0.1:7900/7"))
        var beacon = MMgrBeacon(
            serverAddresses: addresses, gid: 4300, isAvailable: true, name: "x", fsid: .zero, metadata: [:],
            features: 0)
        for isAvailable in [false, true] {
            beacon.isAvailable = isAvailable
            #expect(try pair.replay(\.service.map) { try $0.receive(beacon, from: .mgr) }.activeName == "x")
        }
        let map = try pair.replay(\.service.map) { try $0.run("mgr fail", ["who": "x"]) }
        #expect(map.activeGID == 0 && map.lastFailureOSDEpoch == 9)
        #expect(others.changes == ["blocklist \(addresses)"])
    }

    @Test func `only the active manager's report is replayed`() throws {
        let pair = try Replicas { MgrStatService(context: $0, osdMap: { OSDMap() }, activeManager: { 1 }) }
        let digest = try pair.replay(\.service.digest) { leader in
            for gid in 1...2 {
                var (digest, report) = (PGMapDigest(), MMonMgrReport())
                digest.numPG = numericCast(gid * 7)
                (report.gid, report.data) = (UInt64(gid), CephEncoder.encode(digest))
                try leader.receive(report, from: .mgr)
            }
        }
        #expect(digest.numPG == 7)
    }

    @Test func `an OSD's statistics are replayed`() throws {
        var map = try OSDCluster(osds: 1).map
        map.clientAddresses[0] = EntityAddressVector()
        var stat = OSDStat()
        stat.statfs.total = 1 << 30
        let digest = try Replicas { PGMapService(context: $0) { map } }.replay(\.service.digest) {
            try $0.receive(MPGStats(fsid: .zero, osdStat: stat, pgStat: [:], epoch: map.epoch), from: .osd)
        }
        #expect(digest?.osdSum.statfs.total == 1 << 30)
    }

    @Test func `an NVMe-oF gateway is replayed`() throws {
        let map = try Replicas { NVMeofService(context: $0, osdMaps: others) }.replay(\.service.map) {
            try $0.run("nvme-gw create", ["id": "a", "pool": "rbd", "group": "g"])
        }
        #expect(map.groups[NVMeofMap.GroupKey("rbd", "g")]?.gateways["a"] != nil)
    }

    @Test func `a mute is replayed`() throws {
        var checks = HealthCheckMap()
        checks.add("OSD_DOWN", .warning, "1 osds down", count: 1)
        let pair = try Replicas { context in
            HealthService(
                context: context,
                .init(
                    observations: Self.soleMember(of: context), sources: { [("osdmap", { checks })] },
                    checkStaleStore: { _ in }, osdMap: { OSDMap() }, daemonsByVersion: { [:] }))
        }
        let status = try pair.replay(\.service.report.status) {
            try $0.run("health mute", ["code": "OSD_DOWN"])
        }
        #expect(status == .ok)
    }
}
