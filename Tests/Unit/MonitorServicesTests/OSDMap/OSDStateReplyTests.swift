import CephCommands
import CephEncoding
import CephPlacement
import NIOCore
import TestClusters
import Testing

@testable import MonitorServices

/// Commands that change the state of OSDs, or create and remove them.
@Suite struct OSDStateReplyTests {
    private let ceph: OSDMapConsole
    private var map: OSDMap { ceph.map }
    private let uuid = OSDCluster.uuid(9)

    init() throws { ceph = try OSDMapConsole(osds: 2, settings: ["mon_max_osd": "8"]) }

    @Test(arguments: [("down", "down"), ("out", "out"), ("stop", "stopped")])
    func `a repeated state is reported for a named OSD, and not for all`(verb: String, state: String) throws {
        try ceph.run("osd \(verb) ids=[all]")
        try ceph.ignores("osd \(verb) ids=[0]", "osd.0 is already \(state). ")
        try ceph.ignores("osd \(verb) ids=[all]", "")
    }

    @Test func `a stopped OSD is down, whether it was up or not`() throws {
        try ceph.run("osd down ids=[1]")
        try ceph.accepts("osd stop ids=[0,1]", "stop osd.0. stop down osd.1. ")
        #expect(map.osdStates.map { $0.intersection([.up, .stop]) } == [.stop, .stop])
    }

    @Test func `an OSD that is already down can be declared dead`() throws {
        try ceph.run("osd down ids=[0]")
        try ceph.accepts("osd down ids=[0] definitely_dead=true", "osd.0 is already down. ")
        #expect(map.osdXInfos[0].deadEpoch == map.epoch)
    }

    @Test func `the log says how long an OSD was down before it was marked out`() throws {
        try ceph.run("osd down ids=[0]", "osd out ids=[0]")
        try ceph.wait(3)
        #expect(ceph.monitor.loggedLines.contains { $0.contains("marked osd.0 out, after it was down for ") })
    }

    @Test func `only an OSD that is down is removed`() throws {
        try ceph.run("osd down ids=[0]")
        let reply = try ceph.ask("osd rm ids=[0,1]")
        #expect(reply.code == -16)
        #expect(reply.status == "removed osd.0, osd.1 is still up; must be down before removal. ")
        #expect(map.osdNumbers.filter(map.exists) == [1])
    }

    @Test func `weights may be zero, and need an existing OSD`() throws {
        try ceph.accepts("osd reweight id=0 weight=0.0", "reweighted osd.0 to 0 (0)")
        #expect(map.isOut(0))
        try ceph.refuses(#"osd reweightn weights={"5":"1"}"#, .noEntry, "unable to parse 'weights'")
    }

    @Test func `an OSD id is between 0 and 65535`() throws {
        try ceph.refuses("osd down ids=[-1]", .invalid, "expected numerical value, got: -1")
        try ceph.ignores("osd down ids=[65535]", "osd.65535 does not exist. ")
    }

    @Test func `an OSD is lost from the epoch in which it went down`() throws {
        try ceph.refuses("osd lost id=5 yes_i_really_mean_it=true", .noEntry, "osd.5 does not exist")
        try ceph.refuses("osd lost id=0 yes_i_really_mean_it=true", .busy, "osd.0 is not down")
        try ceph.run("osd down ids=[0]")
        let epoch = map.epoch
        try ceph.accepts("osd lost id=0 yes_i_really_mean_it=true", "marked osd lost in epoch \(epoch)")
        #expect(map.osdInfos[0].lostAt == epoch)
    }

    @Test func `a destroyed OSD keeps its id, which only osd new reuses`() throws {
        try ceph.ignores("osd destroy-actual id=5 yes_i_really_mean_it=true", "osd.5 does not exist")
        try ceph.refuses("osd destroy-actual id=0 yes_i_really_mean_it=true", .busy, "osd.0 is not `down`.")
        try ceph.run("osd down ids=[0]")
        try ceph.accepts("osd destroy-actual id=0 yes_i_really_mean_it=true", "destroyed osd.0")
        #expect(map.isDestroyed(0))
        try ceph.ignores("osd destroy-actual id=0 yes_i_really_mean_it=true", "destroyed osd.0")
        try ceph.refuses("osd create id=0 uuid=\(uuid)", .invalid, "Please use ceph osd new")
        try ceph.run("osd new id=0 uuid=\(uuid)")
        #expect(map.state(of: 0) == [.exists, .new])
        #expect(map.osdUUIDs[0] == uuid)
    }

    @Test func `purge-new removes only an OSD that has never booted`() throws {
        try ceph.run("osd down ids=[0]", "osd create")
        try ceph.refuses(
            "osd purge-new id=0 yes_i_really_mean_it=true", .operationNotPermitted, "osd.0 is not new")
        try ceph.run("osd destroy-actual id=2 yes_i_really_mean_it=true", "osd new id=2 uuid=\(uuid)")
        #expect(map.state(of: 2) == [.exists, .new])
        try ceph.accepts("osd purge-new id=2 yes_i_really_mean_it=true", "purged osd.2")
        try ceph.run("osd destroy-actual id=0 yes_i_really_mean_it=true")
        try ceph.accepts("osd purge-actual id=0 yes_i_really_mean_it=true", "purged osd.0")
        #expect(map.osdNumbers.filter(map.exists) == [1])
    }

    @Test func `an id and a UUID must both be free, or belong together`() throws {
        let first = OSDCluster.uuid(0)
        try ceph.ignores("osd create id=0 uuid=\(first)", "")
        try ceph.refuses("osd new id=1 uuid=\(first)", .exists, "already in use for different id 0")
        try ceph.refuses("osd new id=1 uuid=\(uuid)", .invalid, "id 1 already in use and does not match")
        try ceph.refuses("osd new id=-1 uuid=\(uuid)", .invalid, "invalid OSD id")
    }

    @Test func `mon_max_osd limits new ids, except those below max_osd`() throws {
        try ceph.accepts("osd setmaxosd newmax=8", "set new max_osd = 8")
        try ceph.refuses("osd new id=8 uuid=\(uuid)", .invalid, "osd.8 is out of range")
        try ceph.monitor.editOSDMap { $0.draft.setMaxOSD(10) }
        try ceph.run("osd new id=8 uuid=\(uuid)")
        #expect(map.exists(8))
        #expect(map.maxOSD == 10)
    }

    @Test func `a new OSD gets its device class, and keeps a name that CRUSH already has`() throws {
        let input = ByteBuffer(string: #"{"crush_device_class":"ssd"}"#)
        try ceph.accepts("osd new uuid=\(uuid)", "", input: input)
        #expect(map.crush.className(of: 2) == "ssd")
        #expect(map.crush.itemNames[2] == "osd.2")
        #expect(map.crush.maxDevices == 3)
        var crush = map.crush
        crush.maxDevices = 4
        crush.itemNames[3] = "spare"
        try ceph.monitor.editOSDMap { $0.draft.setCrush(crush) }
        try ceph.accepts("osd new uuid=\(OSDCluster.uuid(10))", "", input: input)
        #expect(map.crush.itemNames[3] == "spare")
    }

    @Test func `a flag is set for all OSDs, and unknown targets are reported`() throws {
        try ceph.run("osd set-group flags=noout who=[all]")
        #expect(map.osdStates.map { $0.contains(.noOut) } == [true, true])
        try ceph.refuses(
            "osd set-group flags=noout who=[x]", .invalid, "unable to parse osd id or crush node")
        try ceph.accepts("osd set-group flags=noin who=[7]", "osd.7 does not exist. ")
    }

    @Test func `pglog_hardlimit needs an OSD that is up, or confirmation`() throws {
        try ceph.accepts("osd set key=pglog_hardlimit", "pglog_hardlimit is set")
        try ceph.run("osd down ids=[all]")
        try ceph.refuses("osd set key=pglog_hardlimit", .operationNotPermitted, "no OSDs are up")
    }

    @Test func `a simulated boot starts only an existing OSD that may come up`() throws {
        func boot(_ osd: Int32) throws {
            try ceph.monitor.editOSDMap { OSDBootHandler(service: $0.service).simulateBoot(of: osd) }
        }
        try ceph.run(
            "osd setmaxosd newmax=5", "osd create", "osd create",
            "osd destroy-actual id=2 yes_i_really_mean_it=true")
        try ceph.run("osd down ids=[1]", "osd add-noup ids=[1]")
        for osd in map.osdNumbers { try boot(osd) }
        #expect(map.osdNumbers.filter(map.isUp) == [0, 3])
        #expect(map.clientAddresses[0] == OSDCluster.addresses(0, 6800))
    }
}
