import CephEncoding
import CephTypes

/// The health checks for self-repairs, slow disks and scrubs.
extension HealthService {
    /// Warns until the operator has removed the corrupt stores that this monitor has replaced.
    func checkRepairs(_ next: inout HealthCheckMap) {
        let kept = environment.corruptStores()
        guard !kept.isEmpty else { return }
        next.add(
            "MON_STORE_REPAIRED", .warning, "mon%plurals% %names% %hasorhave% replaced a corrupt store",
            count: Int64(kept.count),
            detail: kept.map {
                "mon.\(monitor.name) keeps its corrupt store in \($0); check the disk, then remove it"
            })
    }

    /// Names the monitors that have left the quorum because of their disks.
    func checkSlowDisks(_ next: inout HealthCheckMap) {
        let ranks = monitor.member.abstainingRanks.subtracting(monitor.quorum).sorted()
        let names = ranks.compactMap { monitor.monmap.name(ofRank: $0) }.map { "mon.\($0)" }
        guard !names.isEmpty else { return }
        next.add(
            "MON_DISK_SLOW", .warning, "slow disk on \(names.joined(separator: ", "))",
            count: Int64(names.count),
            detail: names.map { "\($0) has left the quorum until its disk has recovered" })
    }

    func checkScrub(_ next: inout HealthCheckMap) {
        let (record, interval) = (monitor.member.scrub.record, monitor.tunables.scrubInterval)
        let age = monitor.member.scrub.age(of: record)
        let last =
            age == nil ? "no scrub has finished yet" : "the last complete scrub was at \(record.finished)"
        if !record.mismatches.isEmpty {
            next.add(
                "MON_SCRUB_MISMATCH", .error, "a scrub found that the monitors' stores differ",
                count: Int64(record.mismatches.count),
                detail: record.mismatches.map { "the store of mon.\($0) differed at \(record.finished)" })
        }
        // A new leader gets a minute to repeat an interrupted scrub or to start an overdue one.
        guard !monitor.member.scrub.isRunning, environment.monotonicTime - monitor.quorumSince > .seconds(60),
            record.isUnfinished || interval > .zero && (age ?? .zero) > interval * 2
        else { return }
        next.add(
            "MON_NOT_SCRUBBED", .warning,
            record.isUnfinished
                ? "the last scrub of the monitors did not finish" : "a scrub of the monitors is overdue",
            count: 1, detail: ["\(last); run 'ceph mon scrub'"])
    }

    /// Raises the warning for a peer with a slow disk without waiting for the next tick.
    func noteSlowPeer(_ name: String) {
        guard slowPeerEpochs[name] != monitor.electionEpoch, isActive else { return }
        slowPeerEpochs[name] = monitor.electionEpoch
        tickAsMember()
    }
}
