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

/// Blocklisting an address or a range that is already listed.
@Suite struct BlocklistExpiryTests {
    private static let address = "10.0.0.1:0/5"
    private static let single = "addr=\(address)"
    private static let range = "range=range addr=10.0.0.0/24"

    private let ceph: OSDMapConsole

    init() throws {
        ceph = try OSDMapConsole(osds: 2, pools: ["p"], release: .tentacle)
        elect(withCephMon: false)
    }

    private func elect(withCephMon: Bool) {
        let own: CephMap<String, String> = [
            MonitorProgram.metadataKey: "swift-ceph-mon", MonitorProgram.renewalsKey: "true",
        ]
        let voter = Voter(ReleaseLimit(of: .own), metadata: withCephMon ? [:] : own)
        ceph.monitor.member.terms = QuorumTerms(of: [voter], at: .tentacle)
    }

    private func expiries(in map: OSDMap) -> [UTime] {
        map.blocklist.map(\.time) + map.rangeBlocklist.map(\.value)
    }

    @discardableResult
    private func add(_ target: String, seconds: Int) throws -> String {
        let reply = try ceph.ask("osd blocklist blocklistop=add \(target) expire=\(seconds).0")
        try #require(reply.code == 0, "\(reply.status)")
        return reply.status
    }

    private func incremental(_ epoch: UInt32) throws -> OSDMap.Incremental {
        let bytes = try #require(try ceph.service.value(UInt64(epoch)))
        return try CephDecoder.decode(OSDMap.Incremental.self, from: bytes, named: "incremental")
    }

    /// Fences the address as a manager's failover does, in the round of an optional command.
    private func fence(seconds: Int, after command: CommandArguments? = nil) throws {
        let addresses = EntityAddressVector([try #require(EntityAddress(Self.address))])
        let until = ceph.cluster.environment.now.advanced(by: .seconds(seconds))
        ceph.monitor.turn {
            if let command { ceph.monitor.execute(command, session: ceph.cluster.osd(0)) { _ in } }
            ceph.service.blocklist(addresses, until: until, with: ceph.monitor.services.managers)
            ceph.service.proposeNow()
        }
        try ceph.wait(2)
    }

    @Test(arguments: [single, range])
    func `a renewal is an ordinary incremental, as under ceph-mon`(target: String) throws {
        try add(target, seconds: 5)
        var followed = ceph.map
        let listed = expiries(in: followed)
        try add(target, seconds: 100)
        let changes = try incremental(ceph.map.epoch)
        #expect(changes.fullMap.readableBytes == 0)
        #expect(changes.newBlocklist.count + changes.newRangeBlocklist.count == 1)

        // `apply` has Ceph's rules, so this is the map of an OSD or a peon.
        try followed.apply(changes)
        #expect(expiries(in: followed) == listed)
        #expect(followed.encodedWithCRC(features: changes.encodeFeatures).crc == changes.fullCRC)
    }

    @Test(arguments: [single, range])
    func `a renewed entry stays until its latest expiry, which the list shows`(target: String) throws {
        try add(target, seconds: 5)
        try add(target, seconds: 100)
        let expiry = try #require(try incremental(ceph.map.epoch).listedTimes.first)
        try add(target, seconds: 10)
        try ceph.wait(60)
        #expect(expiries(in: ceph.map).count == 1)
        #expect(try ceph.output("osd blocklist ls").hasSuffix(" \(expiry)\n"))
        try ceph.wait(60)
        #expect(expiries(in: ceph.map).isEmpty)
        #expect(try ceph.service.value("blocklist_renewals") == nil)
    }

    @Test(arguments: [single, range]) func `a removal ends the renewal too`(target: String) throws {
        try add(target, seconds: 5)
        try add(target, seconds: 1000)
        try ceph.run("osd blocklist blocklistop=rm \(target)")
        try add(target, seconds: 5)
        try ceph.wait(30)
        #expect(expiries(in: ceph.map).isEmpty)
    }

    @Test func `a renewal does not apply to an entry that ceph-mon has removed and added again`() throws {
        try add(Self.single, seconds: 5)
        try add(Self.single, seconds: 1000)
        let renewals = try #require(try ceph.service.value("blocklist_renewals"))
        try ceph.run("osd blocklist blocklistop=rm \(Self.single)")
        try add(Self.single, seconds: 10)
        var leftover = StoreTransaction()
        leftover.put(ceph.service.name, "blocklist_renewals", renewals)
        try ceph.cluster.environment.memory.apply(leftover)
        try ceph.monitor.services.load()
        try ceph.wait(30)
        #expect(expiries(in: ceph.map).isEmpty)
    }

    @Test(arguments: [single, range], [5, 3000])
    func `an entry that lasts long enough is kept, and the reply states its expiry`(
        target: String, seconds: Int
    )
        throws
    {
        try add(target, seconds: 3600)
        let expiry = try #require(expiries(in: ceph.map).first)
        let status = try add(target, seconds: seconds)
        #expect(status.contains("until \(expiry) "))
        #expect(expiries(in: ceph.map) == [expiry])
        #expect(try incremental(ceph.map.epoch).fullMap.readableBytes == 0)
    }

    @Test(arguments: [single, range]) func `next to ceph-mon, no entry is renewed`(target: String) throws {
        elect(withCephMon: true)
        try add(target, seconds: 10)
        try add(target, seconds: 1000)
        try ceph.wait(30)
        #expect(expiries(in: ceph.map).isEmpty)
    }

    @Test(arguments: [single, range])
    func `after ceph-mon has joined, a renewed entry stays, but the list promises only its first expiry`(
        target: String
    ) throws {
        try add(target, seconds: 5)
        try add(target, seconds: 1000)
        elect(withCephMon: true)
        try ceph.wait(30)
        let listed = try #require(expiries(in: ceph.map).first)
        #expect(try ceph.output("osd blocklist ls").hasSuffix(" \(listed)\n"))
    }

    @Test(arguments: [single, range])
    func `next to ceph-mon, adding an entry whose first expiry has passed replaces it`(target: String) throws
    {
        try add(target, seconds: 5)
        try add(target, seconds: 100)
        try ceph.wait(30)
        elect(withCephMon: true)
        let status = try add(target, seconds: 1000)
        let listed = try #require(expiries(in: ceph.map).first)
        #expect(status.hasSuffix("until \(listed) (1000 sec)"))
    }

    @Test func `a range is refused while an OSD that is up would ignore it`() throws {
        let service = ceph.service
        let features = CephFeatures.nautilus.rawValue
        service.drafts.add { $0.withXInfo(of: 1, in: service.pending.next) { $0.features = features } }
        let reply = try ceph.ask("osd blocklist blocklistop=add \(Self.range)")
        #expect(reply.status.hasSuffix("unsupported by: osd.1"))
    }

    @Test func `fencing a daemon renews its entry`() throws {
        try add(Self.single, seconds: 5)
        try fence(seconds: 1000)
        try ceph.wait(30)
        #expect(ceph.map.blocklist.count == 1)
    }

    @Test func `fencing that overrides a pending removal has its own expiry`() throws {
        try add(Self.single, seconds: 5)
        let removal = CommandArguments(
            prefix: "osd blocklist", ["blocklistop": "rm", "addr": .string(Self.address)])
        try fence(seconds: 1000, after: removal)
        try ceph.wait(30)
        #expect(ceph.map.blocklist.count == 1)
    }
}

extension OSDMap.Incremental {
    fileprivate var listedTimes: [UTime] { newBlocklist.values + newRangeBlocklist.values }
}
