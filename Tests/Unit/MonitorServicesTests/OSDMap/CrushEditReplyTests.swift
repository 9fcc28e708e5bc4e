import CephCommands
import CephEncoding
import CephPlacement
import NIOCore
import TestClusters
import Testing

@testable import MonitorServices

/// Commands that edit the CRUSH map of a cluster with two hosts, each with one OSD.
@Suite struct CrushEditReplyTests {
    private let ceph: OSDMapConsole
    private var crush: CrushMap { ceph.map.crush }

    init() throws { ceph = try OSDMapConsole(osds: 2) }

    private func items(of name: String) -> [Int32]? {
        crush.item(named: name).flatMap { crush.bucket($0)?.items }
    }

    @Test func `a bucket needs a new valid name and a bucket type`() throws {
        try ceph.ignores("osd crush add-bucket name=host0 type=host", "bucket 'host0' already exists")
        try ceph.refuses("osd crush add-bucket name=r type=osd", .invalid, "is for devices, not buckets")
        try ceph.refuses("osd crush add-bucket name=r! type=rack", .invalid, "error setting bucket name")
        try ceph.accepts("osd crush add-bucket name=r type=rack", "added bucket r type rack to crush map")
        try ceph.ignores(
            "osd crush rename-bucket srcname=x dstname=r",
            "srcname = 'x' does not exist and dstname = 'r' already exists")
    }

    @Test func `a bucket is linked once, and unlinked only below the named ancestor`() throws {
        let subject = "item id -2 name 'host0' to location {root=r} in crush map"
        try ceph.run("osd crush add-bucket name=r type=root", "osd set-group flags=noout who=[host0]")
        try ceph.accepts("osd crush link name=host0 args=[root=r]", "linked \(subject)")
        try ceph.ignores("osd crush link name=host0 args=[root=r]", "no need to move \(subject)")
        try ceph.ignores("osd crush move name=host0 args=[root=r,rack=]", "no need to move \(subject)")
        try ceph.run("osd crush unlink name=host0 ancestor=r")
        #expect(items(of: "r") == [])
        #expect(items(of: "default") == [-2, -3])
        #expect(ceph.map.crushNodeFlags[-2] == .noOut)
    }

    @Test func `a removed bucket loses its flags, and a device does not count as an ancestor`() throws {
        try ceph.run("osd set-group flags=noout who=[host1]", "osd crush rm name=osd.1 ancestor=osd.0")
        #expect(items(of: "host1") == [])
        try ceph.run("osd crush rm name=host1")
        #expect(ceph.map.crushNodeFlags.isEmpty)
    }

    @Test func `placing an OSD changes the map only if its weight or location differs`() throws {
        let subject = "item id 0 name 'osd.0' weight 2 at location {host=host0}"
        try ceph.refuses("osd crush add id=5 weight=1.0 args=[host=host0]", .noEntry, "osd.5 does not exist")
        try ceph.accepts("osd crush add id=0 weight=2.0 args=[host=host0]", "set \(subject) to crush map")
        try ceph.ignores("osd crush set id=0 weight=2.0 args=[host=host0]", "set \(subject): no change")
        let move = "osd crush create-or-move id=0 weight=1.0 args=[host=host1]"
        let moved = "item name 'osd.0' weight 1 at location {host=host1} to crush map"
        try ceph.accepts(move, "create-or-move updating \(moved)")
        try ceph.ignores(move, "create-or-move updated \(moved)")
        #expect(items(of: "host1") == [1, 0])
        try ceph.run("osd create")
        try ceph.refuses(
            "osd crush set id=2 weight=1.0 args=[host=host0]", .noEntry, "unable to set item id 2")
    }

    @Test func `reweight takes a device, and reweight-subtree takes a bucket`() throws {
        try ceph.refuses("osd crush reweight name=host0 weight=2.0", .invalid, "is not a leaf")
        try ceph.refuses("osd crush reweight-subtree name=osd.0 weight=2.0", .invalid, "is not a subtree")
        try ceph.accepts(
            "osd crush reweight name=osd.0 weight=2.0", "reweighted item id 0 name 'osd.0' to 2 in crush map")
        #expect(crush.bucket(-1)?.itemWeights == [0x20000, 0x10000])
    }

    @Test func `device classes are shown by OSD, and absent OSDs are reported`() throws {
        try ceph.run("osd create", "osd crush set-device-class class=ssd ids=[0,2]")
        #expect(crush.itemNames[2] == "osd.2")
        #expect(try ceph.output("osd crush get-device-class ids=[0]").split(separator: "\n") == ["ssd"])
        let both = try ceph.output("osd crush get-device-class ids=[0,2]")
        #expect(both.split(separator: "\n") == ["osd.0 ssd", "osd.2 ssd"])
        try ceph.accepts(
            "osd crush rm-device-class ids=[7]", "osd.7 does not exist. done removing class of osd(s): ")
    }

    @Test func `a class is removed only if no rule or profile uses it`() throws {
        try ceph.run(
            "osd crush set-device-class class=ssd ids=[0]", "osd crush class create class=tape",
            "osd crush rule create-replicated name=fast root=default type=host class=ssd",
            "osd erasure-code-profile set name=e profile=[crush-device-class=tape]")
        try ceph.ignores("osd crush class create class=ssd", "class 'ssd' already exists")
        #expect(try ceph.output("osd crush rule ls-by-class class=ssd") == "fast\n")
        try ceph.refuses("osd crush rule ls-by-class", .invalid, "no class specified")
        try ceph.refuses("osd crush class rm class=ssd", .busy, "referenced by crush_rule(s): 'fast'")
        try ceph.refuses("osd crush class rm class=tape", .busy, "referenced by erasure-code-profile(s): e")
        try ceph.run("osd erasure-code-profile rm name=e", "osd crush class rm class=tape")
        #expect(crush.deviceClass(named: "tape") == nil)
    }

    @Test func `renaming a class may be repeated, but needs a source and a free name`() throws {
        let rename = "osd crush class rename"
        try ceph.run(
            "osd crush set-device-class class=a ids=[0]", "osd crush set-device-class class=b ids=[1]")
        try ceph.refuses("\(rename) srcname=a dstname=b", .exists, "fail to rename 'a' to 'b'")
        try ceph.refuses("\(rename) srcname=x dstname=y", .noEntry, "fail to rename 'x' to 'y'")
        try ceph.accepts("\(rename) srcname=a dstname=c", "rename class 'a' to 'c'")
        try ceph.ignores("\(rename) srcname=a dstname=c", "already renamed to 'c'")
        #expect(crush.className(of: 0) == "c")
    }

    @Test func `creating or renaming a rule may be repeated`() throws {
        let rename = "osd crush rule rename"
        try ceph.run("osd crush rule create-simple name=a root=default type=host")
        try ceph.ignores(
            "osd crush rule create-simple name=a root=default type=host", "rule a already exists")
        try ceph.ignores("osd crush rule create-erasure name=a", "rule a already exists")
        try ceph.refuses("\(rename) dstname=b", .invalid, "must specify both")
        try ceph.ignores(
            "\(rename) srcname=a dstname=a", "destination rule name is equal to source rule name")
        try ceph.refuses("\(rename) srcname=a dstname=replicated_rule", .exists, "replicated_rule")
        try ceph.refuses("\(rename) srcname=x dstname=y", .noEntry, "x")
        try ceph.accepts("\(rename) srcname=a dstname=b", "")
        try ceph.ignores("\(rename) srcname=a dstname=b", "already renamed to 'b'")
        let dump = try ceph.output("osd crush rule dump format=json")
        #expect(dump.hasPrefix("[") && dump.contains(#""rule_name":"b""#))
    }

    @Test func `tunables take known values that the required clients support`() throws {
        let set = "osd crush set-tunable tunable=straw_calc_version"
        try ceph.refuses("osd crush tunables profile=x", .invalid, "unrecognized profile 'x'")
        try ceph.refuses("\(set) value=2", .invalid, "value must be 0 or 1; got 2")
        try ceph.accepts("\(set) value=0", "adjusted tunable straw_calc_version to 0")
        #expect(crush.tunables.strawCalcVersion == 0)
        try ceph.run(
            "osd crush tunables profile=hammer",
            "osd set-require-min-compat-client version=hammer yes_i_really_mean_it=true")
        try ceph.refuses("osd crush tunables profile=jewel", .invalid, "requires client version jewel")
        try ceph.accepts("\(set) value=1", "adjusted tunable straw_calc_version to 1")
    }

    @Test func `a weight set takes one weight per position, for an item in a bucket`() throws {
        let set = "osd crush weight-set"
        try ceph.run(
            "osd pool create pool=p pg_num=1",
            "osd set-require-min-compat-client version=luminous yes_i_really_mean_it=true",
            "\(set) create-compat", "\(set) create pool=p mode=positional")
        try ceph.ignores("\(set) create-compat", "compat weight-set already created")
        try ceph.refuses("\(set) reweight pool=p item=osd.0 weight=[1]", .invalid, "exact 2 weight values")
        try ceph.refuses(
            "\(set) reweight-compat item=osd.0 weight=[1,2]", .noEntry, "weight_set_positions != 2")
        try ceph.refuses("\(set) reweight-compat item=default weight=[1]", .noEntry, "item -1 not found")
        try ceph.accepts("\(set) reweight pool=p item=osd.0 weight=[2,3]", "")
        #expect(crush.chooseArgs[1]?[bucket: -2]?.weightSets == [[0x20000], [0x30000]])
        try ceph.run("\(set) rm pool=p")
        #expect(try ceph.output("\(set) ls") == "(compat)\n")
        try ceph.run("\(set) rm-compat")
        #expect(crush.chooseArgs.isEmpty)
    }

    @Test func `a whole map replaces only the version that the client has read`() throws {
        let version = ceph.map.crushVersion
        let old = CephEncoder.encode(crush)
        var changed = crush
        changed.itemNames[-2] = "renamed"
        let new = CephEncoder.encode(changed)
        let set = "osd setcrushmap prior_version="
        try ceph.accepts("\(set)\(version)", "\(version + 1)", input: new)
        try ceph.ignores("\(set)\(version)", "\(version + 1)", input: new)
        try ceph.refuses(
            "\(set)\(version)", .operationNotPermitted, "!= crush version \(version + 1)", input: old)
        try ceph.refuses(
            "\(set)\(version + 2)", .operationNotPermitted, "!= crush version \(version + 1)", input: new)
        try ceph.refuses("osd setcrushmap", .invalid, "End of buffer", input: ByteBuffer(string: "abc"))
        try ceph.refuses(
            "osd setcrushmap", .invalid, "number: Malformed input", input: ByteBuffer(string: "abcd"))
    }

    @Test(arguments: [CephRelease.pacific, .quincy])
    func `a rule must suit its pools' type, and before Quincy also their size`(release: CephRelease) throws {
        let ceph = try OSDMapConsole(pools: ["p"], release: release)
        func edited(_ edit: (inout CrushRule) -> Void) throws -> ByteBuffer {
            var crush = ceph.map.crush
            var rule = try #require(crush.rule(0))
            rule.minSize = 2
            rule.maxSize = 2
            edit(&rule)
            crush.rules[0] = rule
            return CephEncoder.encode(crush)
        }
        let set = "osd setcrushmap"
        try ceph.refuses(
            set, .invalid, "type does not match rule 0", input: edited { $0.type = CrushRule.erasure })
        let misfits = [try edited { $0.minSize = 3 }, try edited { $0.maxSize = 1 }]
        guard release == .pacific else {
            for input in misfits { #expect(try ceph.ask(set, input: input).code == 0) }
            return try ceph.accepts("osd pool set pool=p var=size val=3", "set pool 1 size to 3")
        }
        for input in misfits {
            try ceph.refuses(set, .invalid, "size 2 does not fall within rule 0", input: input)
        }
        #expect(try ceph.ask(set, input: edited { _ in }).code == 0)
        try ceph.refuses("osd pool create pool=q size=1", .invalid, "smaller than the crush rule min size")
        try ceph.refuses("osd pool create pool=q size=3", .invalid, "bigger than the crush rule max size")
    }
}
