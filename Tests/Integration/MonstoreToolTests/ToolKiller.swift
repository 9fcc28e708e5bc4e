import Foundation
import SeededRandom
import TestSupport

/// Runs `monstore-tool`, and kills it at a random moment of its run.
///
/// The length of a run changes with the host's load, so the longest delay follows it: a kill raises the delay, and a run that
/// ends first lowers it. About four of five runs are then killed.
struct ToolKiller {
    private(set) var runs = 0
    /// The kills since the first complete run. Before that, the delays were too short to reach a run's end.
    private(set) var kills = 0
    private var hasSeenEnd = false
    private var random: SeededRandom
    private var longestDelay = 0.1

    init(seed: UInt64) { random = SeededRandom(seed: seed) }

    /// - Returns: whether the tool was still running when it was killed.
    mutating func run(_ arguments: [String]) throws -> Bool {
        let process = Process()
        process.executableURL = URL(fileURLWithPath: Tool.path)
        process.arguments = arguments
        for stream in [\Process.standardInput, \.standardOutput, \.standardError] {
            process[keyPath: stream] = FileHandle.nullDevice
        }
        try process.start()
        Thread.sleep(forTimeInterval: Double.random(in: 0...longestDelay, using: &random))
        process.send(signal: SIGKILL)
        let wasKilled = process.waitForEnd() == 128 + SIGKILL
        runs += 1
        if !wasKilled { hasSeenEnd = true }
        if wasKilled, hasSeenEnd { kills += 1 }
        longestDelay *= wasKilled ? 1.2 : 0.5
        return wasKilled
    }
}
