import CephCommon
import CephEncoding
import Consensus
import MonitorServices
import StoreModel
import ToolAdvice

/// The health checks for the faults with which this monitor keeps running. Each detail has the cause and the fix.
///
/// Each change of a detail is a commit, so no detail has a figure that commits change.
struct FaultHealth: MonitorComponent {
    let monitor: Monitor

    private var name: String { "mon.\(monitor.name)" }

    func check(_ next: inout HealthCheckMap) {
        checkStore(&next)
        checkServices(&next)
        guard !environment.impairments.isEmpty else { return }
        next.add(
            "MON_IMPAIRED", .warning, "a task of mon%plurals% %names% has failed", count: 1,
            detail: environment.impairments.map { "\(name) \($0)" })
    }

    private func checkStore(_ next: inout HealthCheckMap) {
        guard let error = monitor.member.storeFault.error else {
            guard monitor.member.repairObstacle != nil else { return }
            return addCorruption("\(name) has a store that a scrub found wrong; \(selfRepairText)", &next)
        }
        let effect =
            environment.compactionFault == nil
            ? "" : "; compactions have stopped, so the store grows by every write"
        if error.provesCorruption {
            return addCorruption("\(name): \(error)\(effect); \(repairAdvice)", &next)
        }
        next.add(
            "MON_STORE_UNREADABLE", .error, "mon%plurals% %names% cannot read a part of the store", count: 1,
            detail: [
                "\(name): \(error)\(effect); check the disk (dmesg). The monitor tries again by itself, and at once after "
                    + "'ceph tell \(name) compact'. If the error lasts, \(repairAdvice)"
            ])
    }

    private func addCorruption(_ detail: String, _ next: inout HealthCheckMap) {
        next.add(
            "MON_STORE_CORRUPT", .error, "mon%plurals% %names% %hasorhave% a corrupt store", count: 1,
            detail: [detail])
    }

    private var selfRepairText: String {
        monitor.member.repairObstacle.map { "self-repair is not possible: \($0)" }
            ?? "self-repair begins when the quorum can spare this monitor, so start the monitors that are down"
    }

    private var repairAdvice: String {
        let byHand =
            "stop \(name) and run '\(ToolCommand.repair.on(environment.dataDirectory))'"
        return monitor.member.canRepairItself ? "\(selfRepairText); otherwise \(byHand)" : byHand
    }

    private func checkServices(_ next: inout HealthCheckMap) {
        let failures = monitor.services.all.flatMap { service in
            service.failingTasks.map { "service \(service.name) cannot \($0.key.rawValue): \($0.value)" }
                .sorted()
        }
        guard !failures.isEmpty else { return }
        let advice =
            "run '\(ToolCommand.check.on(environment.dataDirectory))' on the host of \(name), "
            + "and report a bug if that finds nothing"
        next.add(
            "MON_SERVICE_FAILING", .error, "a service of mon%plurals% %names% keeps failing",
            count: Int64(failures.count),
            detail: failures.map { "\($0); \(advice)" })
    }
}
