import ByteText
import CephPlacement
import Messenger

/// The cost of one scenario. A figure about processes is that of the monitor with the highest, and absent without `--pid-file`.
struct FleetResult: Encodable {
    static let header = row([
        "scenario", "seconds", "epochs", "elections", "dropped", "wait s", "maps MB", "CPU s", "peak MB",
        "written MB",
    ])

    let scenario: FleetScenario
    let settled: Bool
    let seconds: Double
    let epochs: Int
    let elections: Int
    let droppedSessions: Int
    let longestWaitSeconds: Double
    let mapMegabytes: Double
    let cpuSeconds: Double?
    let peakMegabytes: Double?
    let writtenMegabytes: Double?

    var text: String {
        let figures = [longestWaitSeconds, mapMegabytes, cpuSeconds, peakMegabytes, writtenMegabytes].map {
            $0?.fixed(2) ?? "-"
        }
        let time = (settled ? "" : ">") + seconds.fixed(1)
        return Self.row(
            [scenario.rawValue, time, "\(epochs)", "\(elections)", "\(droppedSessions)"] + figures)
    }

    private static func row(_ cells: [String]) -> String {
        cells[0].leftAligned(9) + cells.dropFirst().map { $0.rightAligned(11) }.joined()
    }
}

/// Measures the monitors during a scenario.
@MainActor struct FleetMeter {
    let fleet: Fleet
    let processes: [MonitorProcess]
    /// One client per quorum member, on a thread that the simulation does not delay.
    let clients: [MonClient]

    /// - Parameter work: returns whether the cluster has settled.
    func measure(_ scenario: FleetScenario, _ work: () async throws -> Bool) async throws -> FleetResult {
        let probes = clients.map(StatusProbe.init)
        var electionEpoch: Int { probes.map(\.electionEpoch).max() ?? 0 }
        for probe in probes { try await probe.refresh() }
        let firstElection = electionEpoch
        let polling = probes.map { probe in Task.detached { try await probe.poll() } }
        defer { for task in polling { task.cancel() } }
        let resettable = processes.filter { $0.resetPeakMemory() }
        let (cpu, written) = (processes.map(\.cpuMilliseconds), processes.map(\.writtenMegabytes))
        let (epoch, dropped, mapBytes) = (
            fleet.map.epoch, fleet.network.droppedSessions, fleet.network.mapBytes
        )
        let began = ContinuousClock.now
        let settled = try await work()
        let (now, longestWait) = (ContinuousClock.now, probes.map(\.longestWait).max() ?? .zero)
        for probe in probes where settled { try await probe.refresh() }
        return FleetResult(
            scenario: scenario, settled: settled, seconds: (now - began) / .seconds(1),
            epochs: Int(fleet.map.epoch - epoch),
            elections: (electionEpoch - firstElection) / 2,
            droppedSessions: fleet.network.droppedSessions - dropped,
            longestWaitSeconds: longestWait / .seconds(1),
            mapMegabytes: Double(fleet.network.mapBytes - mapBytes) / Double(1 << 20),
            cpuSeconds: largestGrowth(of: \.cpuMilliseconds, since: cpu).map { $0 / 1000 },
            peakMegabytes: resettable.compactMap(\.peakMegabytes).max(),
            writtenMegabytes: largestGrowth(of: \.writtenMegabytes, since: written))
    }

    private func largestGrowth(of figure: (MonitorProcess) -> Double?, since before: [Double?]) -> Double? {
        zip(processes, before).compactMap { process, old in
            old.flatMap { old in figure(process).map { $0 - old } }
        }.max()
    }
}
