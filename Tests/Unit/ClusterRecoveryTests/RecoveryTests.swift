import CephCluster
import CephEncoding
import CephPlacement
import Foundation
import MonitorStore
import StoreEditing
import TestSupport
import Testing
import ToolAdvice

@testable import ClusterRecovery

/// Recoveries on a host whose root is a temporary directory. The fixture store has mon.a, and ends at Paxos version 59.
@Suite struct RecoveryTests {
    private static let fsid = "062ada58-4365-4029-9b20-10746b4db03b"
    private let host: TemporaryDirectory
    private var settings = Recovery.Settings()

    init() throws {
        host = try TemporaryDirectory()
        settings.root = host.path
    }

    /// Copies the fixture store to a path below `/var/lib`.
    @discardableResult
    private func addStore(_ path: String, lastCommitted: UInt64? = nil) throws -> String {
        try FileManager.default.createDirectory(
            at: URL(fileURLWithPath: "\(host.path)/var/lib/\(path)").deletingLastPathComponent(),
            withIntermediateDirectories: true)
        let copy = try host.copy(of: "\(Fixtures.directory)/stores/small", as: "var/lib/\(path)")
        if let lastCommitted { try setLastCommitted(lastCommitted, in: copy) }
        return copy
    }

    private func setLastCommitted(_ version: UInt64, in path: String) throws {
        var transaction = StoreTransaction()
        transaction.put("paxos", "last_committed", version: version)
        try MonitorDirectory(path: path).open(options: StoreOptions()).apply(transaction)
    }

    /// Gives a store something that a store recovered from the fixture lacks.
    private func addConfigKey(to path: String) throws {
        var transaction = StoreTransaction()
        transaction.put("mon_config_key", "later", version: 1)
        try MonitorDirectory(path: path).open(options: StoreOptions()).apply(transaction)
    }

    private func lastCommitted(in path: String) throws -> UInt64 {
        try #require(try SnapshotStore(path: "\(path)/store.db").version("paxos", "last_committed"))
    }

    private func makeRecovery(naming paths: String...) throws -> Recovery {
        let recovery = try Recovery(
            settings, context: RecoveryContext { Issue.record("unexpected message: \($0)") })
        try recovery.collect(from: paths, hosts: [])
        return recovery
    }

    @Test(arguments: [0, 1])
    func `The monitor with the newest store is recovered`(_ newest: Int) throws {
        let stores = try ["ceph/mon/ceph-a", "rook/mon-a/data"].enumerated().map { index, path in
            try addStore(path, lastCommitted: index == newest ? 59 : 58)
        }
        #expect(try makeRecovery().target.path == stores[newest])
    }

    @Test func `A copy that is named after no monitor is never the target`() throws {
        let store = try addStore("ceph/mon/ceph-a", lastCommitted: 58)
        try addStore("ceph/mon/ceph-a.old")
        #expect(try makeRecovery().target.path == store)
    }

    @Test func `A host without monitors needs an explicit data directory`() {
        let error = #expect(throws: ToolError.self) { try makeRecovery() }
        #expect(error?.exitStatus == .usage && error?.description.contains("--into") == true)
    }

    @Test func `Stores of another cephadm cluster are not used`() throws {
        let own = try addStore("ceph/\(Self.fsid)/mon.a")
        try addStore("ceph/11111111-2222-3333-4444-555555555555/mon.a")
        var found = HostSearch(root: host.path)
        #expect(found.stores.count == 2)
        found.keepCluster(of: own)
        #expect(found.stores == [own])
    }

    @Test mutating func `A plan has the requested monitors, and changes nothing`() throws {
        let store = try addStore("ceph/mon/ceph-a")
        let before = try FileState.all(below: store).map(\.bytes)
        settings.members = ["a,b=[v2:10.0.0.2:3300,v1:10.0.0.2:6789]"]
        let plan = try makeRecovery().makePlan()
        #expect(Set(plan.contents.rescue.monMap.ranks) == ["a", "b"])
        #expect(plan.contents.rescue.osdEpochs == 1...20)
        #expect(plan.monitor.name == "a" && !plan.contents.hasNewAdminKey)
        #expect(try FileState.all(below: store).map(\.bytes) == before)
    }

    @Test mutating func `A monitor under another root is started only by an explicit command`() throws {
        try addStore("ceph/mon/ceph-a")
        let manual = try makeRecovery().makePlan().monitor
        #expect(manual.startCommand == nil && manual.steps.contains { $0.hasSuffix("start ceph-mon@a") })
        settings.startCommand = "start-monitor"
        let automatic = try makeRecovery().makePlan().monitor
        #expect(automatic.startCommand == "start-monitor")
        #expect(!automatic.steps.contains { $0.hasSuffix("start ceph-mon@a") })
        settings.startsMonitor = false
        #expect(try makeRecovery().makePlan().monitor.startCommand == nil)
    }

    @Test func `A recovery keeps the old store, and undo restores it`() throws {
        let store = try addStore("ceph/mon/ceph-a")
        let recovery = try makeRecovery()
        #expect(try recovery.apply(recovery.makePlan()) != nil)
        #expect(try lastCommitted(in: store) > 59)
        _ = try RecoveryTarget(path: store).undo()
        #expect(try lastCommitted(in: store) == 59)
    }

    @Test mutating func `No store is recommended beside a store of another history`() throws {
        settings.dataDirectory = try addStore("ceph/mon/ceph-a")
        settings.members = ["a,b=10.0.0.2"]
        let first = try makeRecovery()
        _ = try first.apply(first.makePlan())
        let other = try addStore("ceph/mon/ceph-c")
        try addConfigKey(to: other)
        // Any message is recorded as an issue.
        #expect(throws: UnchosenSides.self) { try makeRecovery(naming: other).makePlan() }
    }

    @Test mutating func `The monitors of the other side are retired too`() throws {
        let own = try addStore("ceph/mon/ceph-a")
        let other = try addStore("ceph/mon/ceph-b")
        settings.dataDirectory = other
        settings.members = ["b=10.0.0.2,c=10.0.0.3"]
        let split = try makeRecovery()
        _ = try split.apply(split.makePlan())
        try addConfigKey(to: own)
        settings.dataDirectory = own
        settings.members = []
        settings.side.sources = [own]
        let plan = try makeRecovery(naming: other).makePlan()
        #expect(plan.contents.rescue.formerMonitors == ["b", "c"])
        #expect(plan.monitor.steps.contains { $0.hasPrefix("on every other host that had a monitor:") })
        settings.members = ["a,d=10.0.0.4"]
        let steps = try makeRecovery(naming: other).makePlan().monitor.steps
        #expect(steps.contains { $0.contains("that had a monitor, except the hosts of") })
    }

    @Test func `Undo is refused once the new monitor has committed`() throws {
        let store = try addStore("ceph/mon/ceph-a")
        let recovery = try makeRecovery()
        _ = try recovery.apply(recovery.makePlan())
        let committed = try lastCommitted(in: store) + 1
        try setLastCommitted(committed, in: store)
        let error = #expect(throws: ToolError.self) { try RecoveryTarget(path: store).undo() }
        #expect(error?.exitStatus == .refused)
        #expect(try lastCommitted(in: store) == committed)
    }

    @Test func `A data directory that has lost its store gets a new one and keeps its other files`() throws {
        let store = try addStore("ceph/mon/ceph-a")
        try addStore("copy")
        try FileManager.default.removeItem(atPath: "\(store)/store.db")
        try "kept".write(toFile: "\(store)/unit.run", atomically: true, encoding: .utf8)
        let recovery = try Recovery(settings, context: RecoveryContext { _ in })
        try recovery.collect(from: ["\(host.path)/var/lib/copy"], hosts: [])
        #expect(try recovery.apply(recovery.makePlan()) == nil)
        #expect(try lastCommitted(in: store) > 59)
        #expect(try String(contentsOfFile: "\(store)/unit.run", encoding: .utf8) == "kept")
    }

    @Test(arguments: [
        ("/var/lib/ceph/\(fsid)/mon.a", Deployment.cephadm), ("/var/lib/rook/mon-a/data", .rook),
        ("/var/snap/microceph/common/data/mon/ceph-a", .microceph), ("/mnt/disk/ceph-a/store.db", .systemd),
    ])
    func `The path of a data directory gives the deployment and the monitor's name`(
        _ path: String, _ expected: Deployment
    ) {
        #expect(Deployment(dataDirectory: path) == expected)
        #expect(Deployment.member(ofDirectory: path) == "a")
    }

    @Test(.enabled(if: geteuid() == 0, "only root can change owners"))
    mutating func `A store on a newly mounted disk gets the owner of the directories above it`() throws {
        let (source, base) = (try addStore("copy"), "\(host.path)/var/lib/ceph")
        try FileManager.default.createDirectory(atPath: "\(base)/mon", withIntermediateDirectories: true)
        try #require(chown(base, 167, 167) == 0)
        settings.dataDirectory = "\(base)/mon/ceph-a"
        let recovery = try makeRecovery()
        try recovery.collect(from: [source], hosts: [])
        _ = try recovery.apply(recovery.makePlan())
        var status = stat()
        #expect(stat("\(base)/mon/ceph-a/store.db", &status) == 0 && status.st_uid == 167)
    }

    @Test mutating func `A data directory that is a link to a new disk stays in place`() throws {
        let (source, disk, link) = (try addStore("copy"), "\(host.path)/disk", "\(host.path)/ceph-a")
        try FileManager.default.createDirectory(atPath: disk, withIntermediateDirectories: true)
        try FileManager.default.createSymbolicLink(atPath: link, withDestinationPath: disk)
        settings.dataDirectory = link
        let recovery = try makeRecovery()
        try recovery.collect(from: [source], hosts: [])
        _ = try recovery.apply(recovery.makePlan())
        #expect(try lastCommitted(in: disk) > 59)
    }

    @Test(arguments: [
        (["a"], false), (["e"], false), (["a", "c"], false), (["a", "b", "e"], false),
        (["a", "c", "e"], true),
    ])
    func `Monitors stay in stretch mode only if they span all three locations`(kept: [String], stays: Bool)
        throws
    {
        var (map, osdMap, change) = (MonMap(), OSDMap(), MonMapChange())
        for (index, name) in ["a", "b", "c", "d", "e"].enumerated() {
            _ = map.add(
                MonInfo(
                    name: name,
                    publicAddresses: try #require(EntityAddressVector("[v2:10.0.0.\(index + 1):3300/0]"))))
            map.update(name) { $0.crushLocation = ["datacenter": "dc\(index / 2)"] }
        }
        (map.stretchModeEnabled, map.tiebreakerMonitor, map.disallowedLeaders) = (true, "e", ["e"])
        (osdMap.stretchModeEnabled, change.only) = (true, kept)
        let new = try change.apply(to: map)
        #expect(new.stretchModeEnabled == stays && new.disallowedLeaders.isEmpty != stays)
        #expect(
            (SuspendedStretchMode(new, osdMap)?.steps.last?.contains("enable_stretch_mode") ?? false) != stays
        )
    }

    @Test func `An OSD that cannot be read is named, and does not show that a store is the newest`() throws {
        let osd = "\(host.path)/var/lib/ceph/osd/ceph-3"
        try FileManager.default.createDirectory(atPath: osd, withIntermediateDirectories: true)
        for (name, text) in ["whoami": "3", "ceph_fsid": Self.fsid] {
            try text.write(toFile: "\(osd)/\(name)", atomically: false, encoding: .utf8)
        }
        let store = try SnapshotStore(path: "\(Fixtures.directory)/stores/small/store.db")
        var lines: [String] = []
        let age = StoreAge(of: store, root: host.path) { lines.append($0) }
        #expect("\(age)" == "unknown")
        #expect(lines.count == 1 && lines[0].hasPrefix("osd.3 was not checked"), "\(lines)")
    }
}
