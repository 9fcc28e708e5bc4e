import CephCluster
import CephEncoding
import CephMessages
import CephPlacement
import ConsensusTypes
import MonitorHarness
import NIOCore
import TestClusters
import Testing

@testable import CephCommands
@testable import Monitor
@testable import MonitorServices

/// Counts the work of the monitor's thread, the epochs and the queued bytes at one size and at ten times that size.
@Suite struct ScaleTests {
    private let world: OSDCluster
    private var service: OSDMapService { world.monitor.services.osdMaps }

    init() throws {
        world = try OSDCluster(osds: 3, settings: ["mon_max_pg_per_osd": "10000"])
    }

    private func send(_ json: String, from session: Session, tid: UInt64 = 1) {
        world.monitor.receive(
            MessageEnvelope(MMonCommand(fsid: world.map.fsid, command: [json]), tid: tid),
            on: session.connection)
    }

    private func client() -> Session {
        world.session(EntityName(.client, 9), OSDCluster.addresses(9, 9000))
    }

    private var replies: [(tid: UInt64, code: Int32)] {
        world.environment.sent.compactMap { sent in
            (sent.message.body as? MMonCommandAck).map { (sent.message.tid, $0.result) }
        }
    }

    private func commitPending() throws {
        service.proposeNow()
        try world.environment.advance(by: .seconds(2))
    }

    @Test(arguments: [1100, 11_000] as [UInt32])
    func `the monitor's thread maps only the PGs whose upmaps an OSD invalidates`(count: UInt32) throws {
        try #require(try world.monitor.ask("osd pool create", ["pool": "p", "pg_num": .int(8)]).code == 0)
        service.edit { draft, next in
            draft.withPool(1, of: next) { ($0.pgNum, $0.pgNumPending, $0.pgpNum) = (count, count, 1) }
        }
        try commitPending()
        // With a pgp_num of 1, all PGs have the same two OSDs.
        let raw = world.map.placement(of: PGID(pool: 1, seed: 0)).raw
        let spare = 3 - raw[0] - raw[1]
        for seed in 5..<count {
            service.edit { draft, _ in draft.setUpmap(of: PGID(pool: 1, seed: seed), to: [raw[1], raw[0]]) }
        }
        for seed: UInt32 in 0..<5 {
            service.edit { draft, _ in
                draft.setUpmapItems(of: PGID(pool: 1, seed: seed), to: [Pair(raw[1], spare)])
            }
        }
        try commitPending()
        try #require(world.map.upmapCount == count)
        try #require(try world.monitor.ask("osd out", ["ids": .strings(["\(spare)"])]).code == 0)
        #expect(world.map.upmapCount == count - 5)
        #expect(service.overrides.inlineChecks == 5)
    }

    @Test func `a command costs no more late in a round than early in it`() throws {
        let client = client()
        func cost(of numbers: Range<Int>) -> Duration {
            let began = CPUTime.ofThread
            for number in numbers { send(RoundCommands.blocklist("add", number), from: client) }
            return CPUTime.ofThread - began
        }
        world.monitor.turn {
            let early = cost(of: 1..<100)
            _ = cost(of: 100..<900)
            #expect(cost(of: 900..<999) < early * 3)
        }
    }

    @Test(arguments: [3, 30])
    func `an OSD that lacks many maps is queued few bytes while the sockets are full`(epochs: Int) throws {
        let first = world.map.epoch + 1
        for _ in 0..<epochs {
            service.edit { draft, _ in
                draft.setProfile("large", ["text": String(repeating: "x", count: 10_000)])
            }
            try commitPending()
        }
        world.environment.unsentBytes = 100 << 20
        let request = MMonSubscribe(what: ["osdmap": .init(start: UInt64(first), flags: 1)])
        let maps = try world.tell(request, from: world.osd(0)).compactMap { $0 as? MOSDMap }
        #expect(
            (10_000..<30_000).contains(
                maps.flatMap(\.incrementalMaps.values).reduce(0) { $0 + $1.readableBytes }))
        #expect(maps.map(\.newestMap) == [world.map.epoch])
    }

    @Test(arguments: [5, 50])
    func `concurrent pools share epochs`(count: Int) throws {
        let (session, first) = (client(), world.map.epoch)
        for number in 0..<count {
            send(#"{"prefix":"osd pool create","pool":"p\#(number)","pg_num":1}"#, from: session)
        }
        try world.environment.advance(by: .seconds(3))
        #expect(world.map.pools.count == count)
        #expect(world.map.epoch - first <= 2)
    }

    @Test func `pools that share an epoch count towards the limit of PGs together`() throws {
        let session = client()
        for (name, pgs) in [("first", 1), ("second", 8192), ("third", 8192)] {
            send(#"{"prefix":"osd pool create","pool":"\#(name)","pg_num":\#(pgs)}"#, from: session)
        }
        try world.environment.advance(by: .seconds(3))
        #expect(world.map.poolNames.values == ["first", "second"])
    }

    @Test func `an OSD that confirms its device class makes no epoch`() throws {
        let first = world.map.epoch
        for _ in 0..<2 {
            send(#"{"prefix":"osd crush set-device-class","class":"hdd","ids":["0"]}"#, from: world.osd(0))
            try world.environment.advance(by: .seconds(2))
        }
        #expect(replies.map(\.code) == [0, 0])
        #expect(world.map.epoch == first + 1)
    }

    @Test(arguments: [50, 500] as [UInt64])
    func `requests that a commit wakes are answered in order, in short turns`(count: UInt64) throws {
        let session = client()
        try world.environment.advance(by: .seconds(2))
        try #require(try world.monitor.ask("osd pool create", ["pool": "a", "pg_num": .int(1)]).code == 0)
        world.environment.sent = []
        send(#"{"prefix":"osd pool rename","srcpool":"a","destpool":"b"}"#, from: client(), tid: 0)
        for tid in 1...count {
            send(#"{"prefix":"osd pool rename","srcpool":"a","destpool":"b"}"#, from: session, tid: tid)
        }
        try #require(replies.isEmpty)
        world.environment.sendTime = .milliseconds(1)
        try world.environment.advance(by: .seconds(3))
        #expect(replies.map(\.tid) == Array(0...count))
        #expect(world.monitor.longestTurn < .milliseconds(30))
    }

    @Test func `a long turn is logged with its cause`() {
        world.environment.sendTime = .milliseconds(300)
        send(#"{"prefix":"osd stat"}"#, from: client())
        #expect(
            world.environment.lines.contains("long turn: 300 ms, including 300 ms for the command `osd stat`")
        )
    }

    @Test(arguments: [3, 300, 3000], EpochBudget.Cause.allCases)
    func `a minute of changes makes about as many epochs as in Ceph, and delays no other cause`(
        osds: Int, cause: EpochBudget.Cause
    ) {
        let terms = EpochBudget.Terms(interval: .seconds(1), osds: osds)
        var (budget, now, epochs) = (EpochBudget(), Duration.zero, 0)
        while now < .seconds(60) {
            now += max(budget.delay(for: cause, at: now, terms), .milliseconds(10))
            budget.spend(on: [cause], at: now, terms)
            epochs += 1
        }
        #expect((60...(osds == 3 ? 120 : 72)).contains(epochs))
        for other in EpochBudget.Cause.allCases where other != cause {
            #expect(budget.delay(for: other, at: now, terms) == .zero)
        }
    }

    @Test func `epochs are paced while all OSDs are down`() throws {
        try #require(try world.monitor.ask("osd down", ["ids": .strings(["0", "1", "2"])]).code == 0)
        try #require(world.map.upOSDCount == 0)
        let (first, session) = (world.map.epoch, client())
        for round in 0..<1000 {
            send(
                #"{"prefix": "osd blocklist", "blocklistop": "add", "addr": "10.0.0.1:0/\#(round + 1)"}"#,
                from: session)
            try world.environment.advance(by: .milliseconds(10))
        }
        #expect((10...50).contains(world.map.epoch - first))
    }

    @Test(arguments: [(1 << 20, 10, 11), (10_000, 1000, 37)])
    func `the cache of incrementals keeps no trimmed epoch, and counts the memory of small entries`(
        capacity: Int, stored: UInt32, expected: Int
    ) {
        var cache = IncrementalCache(capacity: capacity)
        for epoch in 1000...2000 as ClosedRange<UInt32> {
            cache.insert(ByteBuffer(repeating: 0, count: 10), at: epoch, firstStored: UInt64(epoch - stored))
        }
        #expect((1000...2000).count { cache[UInt32($0)] != nil } == expected)
    }

    @Test func `the budgets follow the memory target, unless their own options are set`() {
        let small = MemoryBudget(
            MonitorOptions(["mon_memory_target": "536870912", "mon_client_bytes": "1000"]))
        #expect([small.daemonBytes, small.unsentBytes, small.clientBytes] == [100 << 20, 64 << 20, 1000])
        #expect(MemoryBudget(MonitorOptions()).daemonBytes == 400 << 20)
    }

    @Test(arguments: [
        #""osd crush rm-device-class","ids":["all"]"#, #""osd crush class rm","class":"hdd""#,
        #""osd crush reweight-subtree","name":"default","weight":2.0"#,
    ])
    func `a CRUSH command for all OSDs costs a small multiple of one for a single OSD`(command: String) throws
    {
        var crush = try CrushMap(text: LargeCrush(osds: 200).text)
        crush.createChooseArgs(CrushChooseArgs.defaultIndex, positions: 1)
        for osd: Int32 in 3..<200 {
            service.edit { draft, next in
                draft.addOSD(osd, uuid: CephUUID(high: 7, low: UInt64(osd)), to: next)
            }
        }
        service.edit { draft, _ in draft.setCrush(crush) }
        try commitPending()
        func cost(_ command: String) throws -> Duration {
            let began = CPUTime.ofThread
            try #require(try world.monitor.ask(json: #"{"prefix":\#(command)}"#).code == 0)
            return CPUTime.ofThread - began
        }
        let single = try cost(#""osd crush rm-device-class","ids":["1"]"#)
        #expect(try cost(command) < single * 5)
    }
}
