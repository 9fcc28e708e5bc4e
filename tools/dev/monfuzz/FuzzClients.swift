import ArgumentParser
import Foundation
import MonitorHarness
import Synchronization

/// `monfuzz clients`: sends hostile requests to a monitor. They run in child processes, so that a trap can be reported.
struct FuzzClients: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "clients", abstract: "Runs hostile clients against an in-process monitor.",
        discussion: """
            Each sequence begins on a copy of a small cluster. Clients with keys of every profile send any command \
            and any message, with boundary values. Afterwards the monitor must still serve \
            other clients, have a consistent store, and restart from it.
            """)

    @Option(help: "number of request sequences") var count = 100
    @Option(help: "requests per sequence") var length = 100
    @Option(help: "random seed") var seed: UInt64 = 1
    @Option(help: "number of parallel processes") var jobs = 1
    @Option(help: "inject a trap at requests that contain this text, to test reporting") var plant: String?
    @Option(help: "run only this sequence, in this process, and print every request") var sequence: Int?
    @Option(help: "run only these requests of the sequence: 0,3,7") var requests: String?
    @Option(help: .hidden) var worker: Int?

    func run() throws {
        if let sequence {
            try work(sequence..<(sequence + 1), isPrinting: true)
            print("sequence \(sequence) passed")
        } else if let worker {
            exitWithParent()
            try work(worker..<max(worker, count), isPrinting: false)
        } else {
            try supervise()
        }
    }

    // MARK: The child

    /// Exits when the parent process exits.
    private func exitWithParent() {
        let parent = getppid()
        Thread.detachNewThread {
            while getppid() == parent { sleep(1) }
            _exit(3)
        }
    }

    private func work(_ numbers: Range<Int>, isPrinting: Bool) throws {
        let cluster = try PreparedCluster()
        Limits.boundMemory(extra: 2 << 30)
        let watchdog = Watchdog(limit: .seconds(30))
        for number in numbers {
            watchdog.begin("sequence \(number)")
            var sequence = HostileSequence(seed: seed, number: number, length: length, on: cluster)
            if let requests { sequence.keep(requests.split(separator: ",").compactMap { Int($0) }) }
            do {
                var run = try HostileRun(on: cluster)
                try run.run(sequence) { step in
                    if isPrinting { print(step) }
                    if let plant, "\(step)".contains(plant) { fatalError("injected by --plant") }
                }
            } catch {
                FileHandle.standardError.write(Data("\(error)\nfailed: sequence \(number)\n".utf8))
                throw ExitCode.failure
            }
        }
        watchdog.end()
    }

    // MARK: The parent

    private func supervise() throws {
        let began = ContinuousClock.now
        let failed = Mutex(0)
        let share = (count + jobs - 1) / max(jobs, 1)
        DispatchQueue.concurrentPerform(iterations: max(jobs, 1)) { job in
            let numbers = min(job * share, count)..<min((job + 1) * share, count)
            let mine = (try? supervise(numbers)) ?? 1
            failed.withLock { $0 += mine }
        }
        let failures = failed.withLock { $0 }
        print(
            "\(count) sequences of \(length) requests from seed \(seed), in"
                + " \((ContinuousClock.now - began).components.seconds) s")
        print("\(count - failures) passed, \(failures) failed")
        if failures > 0 { throw ExitCode.failure }
    }

    /// Runs sequences in a child process, and restarts the child after each failure.
    /// - Returns: the number of failed sequences.
    private func supervise(_ numbers: Range<Int>) throws -> Int {
        var (next, failed) = (numbers.lowerBound, 0)
        while next < numbers.upperBound {
            let errors = try child(["--worker", "\(next)", "--count", "\(numbers.upperBound)"])
            guard let errors else { break }
            guard let number = Self.sequence(in: errors), number >= next else {
                print(errors)
                return numbers.upperBound - next
            }
            failed += 1
            let kept = try shrink(number).map(String.init).joined(separator: ",")
            print(
                "\(errors.trimmingCharacters(in: .newlines))\n  to reproduce: monfuzz clients --seed \(seed) --length"
                    + " \(length) --sequence \(number) --requests \(kept)")
            // Flush now, because a long run may be killed.
            fflush(nil)
            next = number + 1
        }
        return failed
    }

    /// Returns the number of the failed sequence that the child's stderr names.
    private static func sequence(in errors: String) -> Int? {
        errors.matches(of: /(?:crashed on|hang|failed): sequence (\d+)/).last.flatMap { Int($0.output.1) }
    }

    /// Returns a small subset of a sequence's requests that still fails, by removing halves, then quarters, and so on.
    private func shrink(_ number: Int) throws -> [Int] {
        var kept = Array(0..<length)
        var size = max(1, length / 2)
        while true {
            var start = 0
            while start < kept.count, kept.count > 1 {
                var fewer = kept
                fewer.removeSubrange(start..<min(start + size, kept.count))
                let list = fewer.map(String.init).joined(separator: ",")
                if try child(["--sequence", "\(number)", "--requests", list]) != nil {
                    kept = fewer
                } else {
                    start += size
                }
            }
            guard size > 1 else { return kept }
            size /= 2
        }
    }

    /// Runs this program as a child process.
    /// - Returns: the child's stderr if it failed, or nil if it succeeded.
    private func child(_ arguments: [String]) throws -> String? {
        let process = Process()
        process.executableURL = URL(fileURLWithPath: "/proc/self/exe").resolvingSymlinksInPath()
        process.arguments =
            ["clients", "--seed", "\(seed)", "--length", "\(length)"] + arguments
            + (plant.map { ["--plant", $0] } ?? [])
        let errors = Pipe()
        process.standardError = errors
        process.standardOutput = FileHandle.nullDevice
        try process.run()
        let text = String(decoding: try errors.fileHandleForReading.readToEnd() ?? Data(), as: UTF8.self)
        process.waitUntilExit()
        let succeeded = process.terminationReason == .exit && process.terminationStatus == 0
        return succeeded ? nil : text
    }
}
