import Messenger
import NIOConcurrencyHelpers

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
    private struct Probe {
        var electionEpoch: Int
        var asked: ContinuousClock.Instant?
        var longestWait = Duration.zero
    }

    let fleet: Fleet
    let processes: [MonitorProcess]
    /// A client on a thread of its own, which the simulation does not delay.
    let client: MonClient

    /// - Parameter work: returns whether the cluster has settled.
    func measure(_ scenario: FleetScenario, _ work: () async throws -> Bool) async throws -> FleetResult {
        let firstElection = try await Self.electionEpoch(client)
        let probe = NIOLockedValueBox(Probe(electionEpoch: firstElection))
        let polling = Task.detached { [client] in try await Self.poll(client, probe) }
        defer { polling.cancel() }
        let resettable = processes.filter { $0.resetPeakMemory() }
        let (cpu, written) = (processes.map(\.cpuMilliseconds), processes.map(\.writtenMegabytes))
        let (epoch, dropped, mapBytes) = (
            fleet.map.epoch, fleet.network.droppedSessions, fleet.network.mapBytes
        )
        let began = ContinuousClock.now
        let settled = try await work()
        let (now, seen) = (ContinuousClock.now, probe.withLockedValue { $0 })
        let lastElection = settled ? try await Self.electionEpoch(client) : seen.electionEpoch
        return FleetResult(
            scenario: scenario, settled: settled, seconds: (now - began) / .seconds(1),
            epochs: Int(fleet.map.epoch - epoch),
            elections: (lastElection - firstElection) / 2,
            droppedSessions: fleet.network.droppedSessions - dropped,
            longestWaitSeconds: max(seen.longestWait, now - (seen.asked ?? now)) / .seconds(1),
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

    private nonisolated static func poll(_ client: MonClient, _ probe: NIOLockedValueBox<Probe>) async throws
    {
        while true {
            let asked = ContinuousClock.now
            probe.withLockedValue { $0.asked = asked }
            let epoch = try await electionEpoch(client)
            probe.withLockedValue {
                $0 = Probe(electionEpoch: epoch, longestWait: max($0.longestWait, .now - asked))
            }
            try await Task.sleep(for: .milliseconds(200))
        }
    }

    private nonisolated static func electionEpoch(_ client: MonClient) async throws -> Int {
        struct Status: Decodable { let electionEpoch: UInt32 }
        let reply = try await client.command(#"{"prefix":"status","format":"json"}"#)
        return Int(try reply.decoded(as: Status.self, command: "status").electionEpoch)
    }
}
