import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import CephPlacement
import NIOCore
import TestClusters
import Testing

@testable import CephCommands
@testable import MonitorServices

/// Commands and beacons for a file system whose rank MDS 11 holds, with MDS 12 as its standby.
@Suite struct ServedFileSystemTests {
    private let cluster: FileSystemCluster
    private let active: Session
    private let standby: Session
    private var monitor: StubMonitor { cluster.monitor }

    init() throws {
        cluster = try FileSystemCluster()
        active = try cluster.server(11)
        standby = try cluster.server(12)
        try cluster.beacon(active, .boot)
        try monitor.run("fs new", ["fs_name": "a", "metadata": "m", "data": "d"])
        try cluster.beacon(active, .active)
        try cluster.beacon(standby, .boot)
    }

    @Test func `a file system that is up is not removed, reset, renamed or given features`() throws {
        monitor.monmap.minMonRelease = .tentacle
        let sure: [String: CommandValue] = ["fs_name": "a", "new_fs_name": "b", "yes_i_really_mean_it": true]
        for (command, reason) in [
            ("fs rm", "must be inactive"), ("fs reset", "must be inactive"), ("fs rename", "not offline"),
        ] {
            #expect(try monitor.refusal(command, sure)?.contains(reason) == true)
        }
        #expect(
            try monitor.ask("fs compat", ["fs_name": "a", "subop": "rm_compat", "feature": 1]).code == -16)
        #expect(try monitor.ask("mds rm", ["gid": 11]).code == -16)
    }

    @Test func `empty settings and other pools under the same name are refused`() throws {
        #expect(try monitor.refusal("fs set", ["fs_name": "a", "var": "", "val": "1"]) == "Invalid variable")
        #expect(try monitor.refusal("fs new", ["fs_name": "a", "metadata": "r", "data": "d"]) != nil)
    }

    @Test func `health warnings make a failover and a change of ranks need consent`() throws {
        try cluster.beacon(
            active, .active, health: [MDSHealth.Metric(type: 1, severity: .warning, message: "behind")])
        monitor.monmap.minMonRelease = .tentacle
        #expect(try monitor.ask("mds fail", ["role_or_gid": "11"]).code == -1)
        #expect(try monitor.ask("fs set", ["fs_name": "a", "var": "max_mds", "val": "2"]).code == -1)
        try monitor.run("mds fail", ["role_or_gid": "12"])
    }

    @Test func `daemons may stop as long as a standby remains for each rank`() throws {
        func mayStop(_ ids: [String]) throws -> Bool {
            try monitor.ask("mds ok-to-stop", ["ids": .strings(ids)]).code == 0
        }
        #expect(try [mayStop(["s11"]), mayStop(["s12"]), mayStop(["s11", "s12"])] == [true, true, false])
    }

    @Test func `a frozen MDS keeps its rank although it is silent`() throws {
        try monitor.run("mds freeze", ["role_or_gid": "11", "val": "true"])
        try cluster.keepAlive([standby], for: .seconds(120))
        #expect(cluster.map.filesystems[1]?.mdsMap.up[0] == 11)
        #expect(!monitor.loggedLines.contains { $0.contains("is removed") })
        try monitor.run("mds freeze", ["role_or_gid": "11", "val": "false"])
        try cluster.keepAlive([standby], for: .seconds(24))
        #expect(cluster.map.filesystems[1]?.mdsMap.up[0] == 12)
    }

    @Test func `a beacon that is old, a repeated boot or of another cluster gets no reply`() throws {
        let version = UInt64(try #require(cluster.map.effectiveEpoch(of: 11)))
        let beacons: [(CephUUID, MDSState, UInt64)] = [
            (.zero, .active, 9), (monitor.monmap.fsid, .active, 1), (monitor.monmap.fsid, .boot, 9),
        ]
        cluster.environment.sent = []
        for (fsid, state, sequence) in beacons {
            let beacon = MMDSBeacon(
                paxos: PaxosServiceHeader(version: version), fsid: fsid, globalID: 11, state: state,
                sequence: sequence, name: "s11", compat: .mdsAll)
            monitor.deliver(MessageEnvelope(beacon), on: active.connection)
            try cluster.environment.advance(by: .seconds(2))
        }
        #expect(
            cluster.last(MMDSBeacon.self, to: active) == nil && cluster.map.info(ofGID: 11)?.state == .active)
    }

    @Test func `a standby has no export targets`() throws {
        monitor.deliver(MessageEnvelope(MMDSLoadTargets(globalID: 12, targets: [1])), on: standby.connection)
        try cluster.environment.advance(by: .seconds(2))
        #expect(cluster.map.info(ofGID: 12)?.exportTargets.isEmpty == true)
    }

    @Test func `a standby-replay daemon gives way to a standby that prefers the file system`() throws {
        try monitor.run("fs set", ["fs_name": "a", "var": "allow_standby_replay", "val": "true"])
        try cluster.beacon(active, .active, fs: "a", after: .seconds(6))
        try #require(cluster.map.info(ofGID: 12)?.state == .standbyReplay)
        try cluster.beacon(try cluster.server(13), .boot, fs: "a", after: .seconds(6))
        #expect(cluster.map.info(ofGID: 12) == nil)
        #expect(cluster.map.filesystems[1]?.mdsMap.up[0] == 11)
    }
}
