import CephCommands
import CephEncoding
import CephPlacement
import NIOCore
import TestClusters
import Testing

@testable import MonitorServices

@Suite struct OSDTreeOutputTests {
    private let ceph: OSDMapConsole

    init() throws { ceph = try OSDMapConsole(osds: 1) }

    private func rows(_ line: String) throws -> [String] {
        try ceph.output(line).split(separator: "\n").map { $0.split(separator: " ").joined(separator: " ") }
    }

    @Test func `the JSON tree describes buckets and OSDs, and lists strays only for the whole tree`() throws {
        try ceph.run("osd reweight id=0 weight=0.5", "osd primary-affinity id=0 weight=0.25")
        let root = #"{"id":-1,"name":"default","type":"root","type_id":11,"children":[-2]}"#
        let host = #"{"id":-2,"name":"host0","type":"host","type_id":1,"pool_weights":{},"children":[0]}"#
        let osd =
            #"{"id":0,"name":"osd.0","type":"osd","type_id":0,"crush_weight":1,"depth":2,"pool_weights":{},"#
            + #""exists":1,"status":"up","reweight":0.5,"primary_affinity":0.25}"#
        let nodes = #"{"nodes":[\#(root),\#(host),\#(osd)]"#
        #expect(try rows("osd tree format=json") == [nodes + #","stray":[]}"#])
        #expect(try rows("osd tree-from bucket=default format=json") == [nodes + "}"])
    }

    @Test func `the tables have a row for each item, with OSDs in order`() throws {
        try ceph.run("osd create", "osd create")
        for osd in [2, 1] { try ceph.run("osd crush add id=\(osd) weight=1.0 args=[host=host0]") }
        #expect(
            try rows("osd crush tree") == [
                "ID CLASS WEIGHT TYPE NAME", "-1 3.00000 root default", "-2 3.00000 host host0",
                "0 1.00000 osd.0", "1 1.00000 osd.1", "2 1.00000 osd.2",
            ])
        #expect(try rows("osd tree states=[up]").last == "0 1.00000 osd.0 up 1.00000 1.00000")
    }

    @Test func `a tree starts at a bucket, and its states must not contradict each other`() throws {
        try ceph.refuses("osd tree-from bucket=osd.0", .invalid, "is not a bucket")
        try ceph.refuses("osd tree states=[in,out]", .invalid, "cannot specify both 'in' and 'out'")
        try ceph.refuses("osd tree states=[up,down]", .invalid, "can specify only one of")
    }

    @Test func `a clearly negative weight is shown as a dash`() {
        #expect(CrushTree.text(-0.02) == "-")
        #expect(CrushTree.text(-0.01) == "0")
    }

    @Test func `find and info describe an existing OSD`() throws {
        let found = try ceph.output("osd find id=0 format=json")
        #expect(found.hasPrefix(#"{"osd":0,"addrs":{"#))
        #expect(found.contains(#""osd_fsid":"\#(OSDCluster.uuid(0))","host":"host0""#))
        #expect(try ceph.output("osd info id=0").hasPrefix("osd.0 up"))
        #expect(try ceph.ask("osd info id=4").code != 0)
        #expect(try ceph.output("osd metadata id=-1 format=json").hasPrefix(#"[{"id":0,"#))
    }
}
