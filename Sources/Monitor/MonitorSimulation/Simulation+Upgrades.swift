import CephCluster
import CephEncoding
import Consensus
import ConsensusTypes
import Monitor
import MonitorServices
import SeededRandom

/// Mixed-release quorums, as during an upgrade. Each host runs swift-ceph-mon or models the ceph-mon of one
/// release, and changes its program from time to time.
extension Simulation {
    /// In a run with upgrades, starts some hosts with the ceph-mon of one release.
    func chooseFirstPrograms() {
        for host in hosts where plan.usesLeases {
            host.program = MonitorProgram.cephMon(.pacific)
        }
        guard plan.events.contains(where: { $0.kind == .upgrade }) else { return }
        var random = SeededRandom(seed: seed &+ 4242)
        let release = [CephRelease.pacific, .quincy, .reef].randomElement(using: &random) ?? .pacific
        for host in hosts where Bool.random(using: &random) {
            host.program = MonitorProgram.cephMon(release)
        }
    }

    /// The release that the cluster needs of its monitors.
    package var release: CephRelease {
        hosts.compactMap { $0.process?.monitor.release }.max() ?? checker.release
    }

    /// Installs another program on a host that is down. Like an operator, it chooses no release below the
    /// cluster's or the oldest ceph-mon's, and upgrades ceph-mon by at most two releases.
    func install(_ choice: Int64, on host: SimulatedHost) {
        // While all monitors are down, only a store shows that the release has just risen.
        let release = max(release, (try? MonMap.stored(in: host.disk))?.minMonRelease ?? .unknown)
        let oldest = hosts.filter { !$0.isRetired && $0.program.isCephMon }.map(\.program.newest).min()
        let lowest = max(release, oldest ?? release).rawValue
        let highest = release.rawValue + 2
        let releases = (lowest...max(lowest, highest)).map(CephRelease.init).filter { $0 <= .newest }
        let programs = [.own] + releases.map { MonitorProgram.cephMon($0) }
        host.program = programs[Int(choice) % programs.count]
    }

    /// Upgrades the monitors that are too old for the cluster, as an operator would. A host can get an older
    /// program while a value that raises the release is accepted but not yet committed.
    func upgradeExcluded() {
        for host in hosts where host.process != nil { upgrade(host) }
    }

    /// Upgrades a monitor to the cluster's release if its program is older.
    func upgrade(_ host: SimulatedHost) {
        guard host.program.newest < release else { return }
        takeDown(host)
        host.program = host.program.isCephMon ? .cephMon(release) : .swiftCephMon(upTo: release)
        start(host)
    }
}

extension InvariantChecker {
    /// Checks that the cluster's release never falls, and never exceeds what a quorum member supports.
    func checkRelease(of monitor: Monitor) {
        let found = monitor.release
        if monitor.monmap.epoch > releaseEpoch {
            if found < release {
                report(
                    .release, "monmap \(monitor.monmap.epoch) is at \(found), one before it was at \(release)"
                )
            }
            releaseEpoch = monitor.monmap.epoch
            release = found
        }
        for host in simulation.hosts where monitor.quorum.contains(monitor.monmap.rank(of: host.name) ?? -1) {
            // A monitor that was restarted with another program may be listed although it has not rejoined
            // yet.
            if host.process?.monitor.isInQuorum == true, host.program.newest < found {
                report(
                    .release, "the cluster is at \(found), and mon.\(host.name) knows \(host.program.newest)")
            }
        }
    }

    /// Checks that, with all monitors up, the cluster has reached the release of its oldest ceph-mon.
    func checkFinalRelease() {
        let oldest = simulation.hosts.filter { !$0.isRetired && $0.program.isCephMon }.map(\.program.newest)
            .min()
        guard let oldest, release != oldest else { return }
        report(.release, "the cluster stays at \(release), but the oldest ceph-mon is \(oldest)")
    }
}

extension MonitorProgram {
    fileprivate var isCephMon: Bool { self == .cephMon(newest) }
}
