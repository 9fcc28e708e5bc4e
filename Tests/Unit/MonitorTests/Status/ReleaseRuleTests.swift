import CephCluster
import CephCommands
import CephCommon
import CephEncoding
import ConsensusTypes
import MonitorHarness
import SeededRandom
import TestSupport
import Testing

@testable import Consensus
@testable import Monitor
@testable import MonitorServices

/// Compares the release of a cluster of any three monitors with that of the same hosts under ceph-mon alone.
@Suite struct ReleaseRuleTests {
    private struct Host {
        var runsCephMon: Bool
        var installed: ProgramVersion?
    }

    private static let versions = [
        ("16.2.15", CephRelease.pacific), ("17.2.8", .quincy), ("18.2.7", .reef), ("19.2.3", .squid),
        ("19.2.6", .squid),
        ("20.2.0", .tentacle), ("20.2.4", .tentacle),
    ].map { ProgramVersion(number: $0, commit: "0", release: $1) }

    /// Casts the votes of swift-ceph-mon, for one host after the other.
    private let monitor: Monitor
    private let environment: TestEnvironment

    init() throws { (monitor, environment) = try TestEnvironment.newCluster() }

    private static func features(of version: ProgramVersion) -> MonFeatures {
        MonFeatures.supported(by: version.release).subtracting(.ofPointReleases).union(
            .backported(to: version.numbers))
    }

    private static func canOpen(_ map: MonMap, _ version: ProgramVersion) -> Bool {
        features(of: version).isSuperset(of: map.requiredFeatures) && version.release >= map.encodingLevel
            && version.release.rawValue <= map.encodingLevel.rawValue + 2
    }

    private func vote(of host: Host, on map: MonMap) -> Voter {
        if host.runsCephMon, let version = host.installed {
            return Voter(
                features: .all(of: version.release), monFeatures: Self.features(of: version),
                release: version.release,
                metadata: [:])
        }
        monitor.member.replaceMap(map)
        monitor.installedVersion = host.installed
        return monitor.member.elector.ownVote
    }

    /// ceph-mon raises the monmap to the oldest release and the common features of the votes.
    private static func raisedByCephMon(_ map: MonMap, _ votes: [(CephRelease, MonFeatures)]) -> MonMap {
        var map = map
        map.minMonRelease = max(map.minMonRelease, votes.map(\.0).min() ?? .unknown)
        map.persistentFeatures.formUnion(votes.reduce(.supported(by: .newest)) { $0.intersection($1.1) })
        return map
    }

    private func elect(_ leader: Host, of hosts: [Host], on map: MonMap) -> MonMap {
        let votes = hosts.map { vote(of: $0, on: map) }
        #expect(
            votes.allSatisfy {
                $0.release >= map.encodingLevel && $0.monFeatures.isSuperset(of: map.requiredFeatures)
            })
        guard !leader.runsCephMon else {
            return Self.raisedByCephMon(map, votes.map { ($0.release, $0.monFeatures) })
        }
        return QuorumTerms(of: votes, at: map.encodingLevel, required: map.requiredFeatures).raising(map)
    }

    private func initialMap(_ version: ProgramVersion) -> MonMap {
        var map = monitor.monmap
        map.minMonRelease = version.release
        map.persistentFeatures = Self.features(of: version)
        return map
    }

    /// Every host that an operator could set up for a monmap, by an upgrade, a rollback or a replacement.
    private static func hosts(for map: MonMap) -> [Host] {
        [Host(runsCephMon: false)]
            + versions.filter { canOpen(map, $0) }.flatMap { version in
                [true, false].map { Host(runsCephMon: $0, installed: version) }
            }
    }

    private func check(_ new: MonMap, after old: MonMap, _ hosts: [Host]) {
        let installed = hosts.compactMap(\.installed)
        let expected = Self.raisedByCephMon(old, installed.map { ($0.release, Self.features(of: $0)) })
        let place = Comment(rawValue: "\(hosts) at \(old.encodingLevel)")
        #expect(installed.allSatisfy { Self.canOpen(new, $0) }, place)
        if installed.count == hosts.count || hosts.contains(where: \.runsCephMon) {
            #expect(
                new.release == expected.release && new.persistentFeatures == expected.persistentFeatures,
                place)
        } else {
            #expect(new.release == old.release && new.persistentFeatures == old.persistentFeatures, place)
        }
    }

    @Test(.tier(.slow)) func `every mix of three hosts rises as with ceph-mon alone, whoever leads`() {
        for start in Self.versions.map(initialMap) {
            let choices = Self.hosts(for: start)
            for leader in choices {
                for (index, second) in choices.enumerated() {
                    for third in choices[index...] {
                        let hosts = [leader, second, third]
                        check(elect(leader, of: hosts, on: start), after: start, hosts)
                    }
                }
            }
        }
    }

    @Test func `upgrades, rollbacks and replacements in any order close no host's way back`() {
        var random = SeededRandom(seed: Tier.seed)
        for _ in 0..<Tier.count(20, long: 2000) {
            var map = initialMap(Self.versions[0])
            var hosts = Array(repeating: Host(runsCephMon: true, installed: Self.versions[0]), count: 3)
            for _ in 0..<20 {
                let choices = Self.hosts(for: map)
                hosts[Int.random(in: 0..<3, using: &random)] =
                    choices[Int.random(in: choices.indices, using: &random)]
                let new = elect(hosts[Int.random(in: 0..<3, using: &random)], of: hosts, on: map)
                check(new, after: map, hosts)
                map = new
            }
        }
    }

    @Test func `a forecast promises that the release stays only if this host holds it`() throws {
        var map = initialMap(Self.versions[2])
        map.add(
            MonInfo(name: "z", publicAddresses: try #require(EntityAddressVector("[v2:127.0.0.2:3300/0]"))))
        monitor.member.replaceMap(map)
        monitor.installedVersion = Self.versions[2]
        #expect(try ReleaseChoice(monitor: monitor).forecast() == .stays)
        monitor.installedVersion = Self.versions[6]
        #expect(
            try ReleaseChoice(monitor: monitor).forecast()
                == .dependsOnPeers("min_mon_release from reef to tentacle"))
    }

    @Test func `the log names a host whose ceph-mon is older than another host's`() throws {
        let quorum = try SteppedQuorum(settings: [:], release: .reef)
        for (monitor, version) in zip(quorum.monitors, [6, 6, 2]) {
            monitor.installedVersion = Self.versions[version]
        }
        #expect(quorum.monitors.allSatisfy { ReleaseHolds(monitor: $0).lines.isEmpty })
        try quorum.run("mon set election_strategy", ["strategy": .string("disallow")])
        let lines = quorum.monitors.flatMap { ReleaseHolds(monitor: $0).lines }
        #expect(lines.count == 1)
        #expect(
            lines.first?.contains(/^mon.c .*at reef: ceph-mon is 18.2.7; install ceph-mon of tentacle/)
                == true)
    }

    @Test(arguments: [true, false]) func `a declined release is not reached through a ceph-mon member`(
        cephMonLeads: Bool
    ) {
        let start = initialMap(Self.versions[2])
        monitor.declinedRelease = .tentacle
        for installed in [Self.versions[6], nil] {
            let hosts = [
                Host(runsCephMon: true, installed: Self.versions[6]),
                Host(runsCephMon: false, installed: installed),
            ]
            #expect(elect(hosts[cephMonLeads ? 0 : 1], of: hosts, on: start).release == .reef)
        }
    }
}
