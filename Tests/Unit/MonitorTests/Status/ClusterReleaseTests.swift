import CephCluster
import CephCommon
import CephEncoding
import CephPlacement
import ConsensusTypes
import MonitorHarness
import MonitorStore
import NIOCore
import TestClusters
import Testing

@testable import CephCommands
@testable import Consensus
@testable import Monitor
@testable import MonitorServices

/// Tests the release whose encodings a cluster's monitors write: its initial value, and upgrades.
@Suite struct ClusterReleaseTests {
    private func voter(_ program: MonitorProgram) -> Voter {
        let marker: CephMap<String, String> =
            program.metadata.isEmpty ? [:] : [MonitorProgram.metadataKey: "x"]
        return Voter(
            features: program.features, monFeatures: program.monFeatures, release: program.newest,
            metadata: marker)
    }

    private func terms(_ releases: [CephRelease?], at release: CephRelease) -> QuorumTerms {
        let voters = releases.map { voter($0.map { MonitorProgram.cephMon($0) } ?? .own) }
        return QuorumTerms(of: voters, at: release)
    }

    @Test func `the oldest ceph-mon in the quorum limits the cluster's release`() {
        #expect(terms([nil, .reef, .tentacle], at: .pacific).release == .reef)
        #expect(terms([nil, .pacific, .reef], at: .pacific).release == .pacific)
        #expect(terms([nil, nil, .reef], at: .reef).features == .reef)
        #expect(terms([.pacific, nil], at: .pacific).monFeatures == .supported)
    }

    @Test func `without ceph-mon the release stays, and an operator may raise it to the newest`() {
        let alone = terms([nil, nil, nil], at: .quincy)
        #expect(alone.release == .quincy && alone.newestRelease == .newest)
        #expect(alone.monFeatures == .supported(by: .quincy))
    }

    @Test(arguments: [CephRelease.unknown, .reef, .tentacle])
    func `a new cluster starts at the release given to mkfs`(release: CephRelease) throws {
        let (monitor, environment) = try TestEnvironment.newCluster(release: release)
        let expected = max(release, .pacific)
        #expect(monitor.monmap.minMonRelease == expected)
        #expect(monitor.monmap.persistentFeatures == .supported(by: expected))
        #expect(monitor.osdMap.requireOSDRelease == expected)
        #expect(
            environment.files["min_mon_release"] == nil
                || environment.files["min_mon_release"] == "\(expected)\n")
        #expect(
            (environment.memory.value(of: StoreKey("logm", "cluster/00000000")) != nil)
                == (expected >= .quincy))
        monitor.shutDown()
        let again = try TestEnvironment.start(environment)
        #expect(again.member.featureRequirements.store.hasSameFeatures(as: .monitorSupported(by: expected)))
    }

    @Test func `an operator raises the release of a swift-ceph-mon cluster, and its log is converted`() throws
    {
        let (monitor, environment) = try TestEnvironment.newCluster()
        _ = try monitor.ask("log", ["logtext": .strings(["before"])])
        let refused = try monitor.ask(
            "osd require-osd-release",
            [
                "release": .string("reef"), "yes_i_really_mean_it": .bool(true),
            ])
        #expect(refused.code == -1 && refused.status.contains("ceph mon feature set reef"))
        let raise: [String: CommandValue] = [
            "feature_name": .string("reef"), "yes_i_really_mean_it": .bool(true),
        ]
        #expect(try monitor.ask("mon feature set", raise).code == 0)
        #expect(monitor.release == .reef && environment.files["min_mon_release"] == "reef\n")
        #expect(monitor.isLeader)
        _ = try monitor.ask("log", ["logtext": .strings(["after"])])
        let last = String(buffer: try monitor.ask("log last", ["num": .int(20)]).output)
        #expect(last.contains("before") && last.contains("after"))
        #expect(monitor.services.log.summary.tailByChannel.isEmpty)
        #expect(
            try monitor.ask(
                "osd require-osd-release",
                [
                    "release": .string("reef"), "yes_i_really_mean_it": .bool(true),
                ]
            ).code == 0)
        #expect(monitor.osdMap.requireOSDRelease == .reef)
        monitor.shutDown()
        let again = try TestEnvironment.start(environment)
        #expect(again.release == .reef && again.version.release == .reef)
    }

    @Test func `without a ceph-mon, the oldest Ceph on the hosts determines the release and the features`() {
        func terms(_ installed: String?...) -> QuorumTerms {
            let voters = installed.map { version in
                var own = voter(.own)
                own.metadata[MonitorProgram.upgradeKey] = version
                return own
            }
            return QuorumTerms(of: voters, at: .reef)
        }
        #expect(terms("20.2.4", nil).release == .reef && terms("20.2.4", "19.2.6").release == .squid)
        #expect(terms("20.2.4", "19.2.6").automaticFeatures.intersection(.ofPointReleases) == .cephxAES256K)
        #expect(terms("20.2.3", "19.2.6").automaticFeatures.isDisjoint(with: .ofPointReleases))
        #expect(terms("20.2.4", "21.2.0").automaticFeatures == .supported(by: .tentacle))
    }
}
