/// How the last run of a monitor ended, in the words of one log. Both programs write the same kind of lines.
struct LastRun: Equatable, Sendable {
    enum Ending: Sendable {
        /// The process logged an error before it looked for a quorum.
        case failedStart
        case crash
        /// The process logged a signal or another error.
        case explained
        /// The log just stops, as after a kill or a power loss.
        case silent
    }

    /// The log's name in a report.
    let source: String
    let ending: Ending
    let lines: [String]
    /// The process id, as the process saw it.
    let process: Int32?

    /// - Parameter log: the lines up to the end of that run, with any prefix from the journal or a container runtime.
    init?(_ log: some Sequence<String>, from source: String) {
        let log = log.filter { !$0.isEmpty }
        let start =
            log.lastIndex { Self.isStart($0) || $0.contains("systemd[1]: Starting ") }
            ?? log.lastIndex { $0.contains("systemd[1]: Started ") }
        let run = log[(start ?? 0)...]
        // mkfs writes to the log too, and earlier lines are about another store.
        guard !run.contains(where: { $0.contains("created monfs at ") }) else { return nil }
        let (ending, own) = Self.ending(of: run.filter { !$0.contains("systemd[1]: ") })
        let verdicts = run.filter { line in
            line.contains("systemd[1]: ") && Self.verdictsOfSystemd.contains { line.contains($0) }
        }
        guard !own.isEmpty || !verdicts.isEmpty else { return nil }
        self.source = source
        self.ending = ending
        lines = (own + verdicts.suffix(3)).map { String($0.prefix(400)) }
        process = run.lazy.compactMap(Self.process).first
    }

    init(line: String, from source: String) {
        self.source = source
        ending = .explained
        lines = [String(line.prefix(400))]
        process = nil
    }

    private static let verdictsOfSystemd = [
        "Stopping ", "Main process exited", "Control process exited", "OOM killer", "repeated too quickly",
    ]

    static func process(in line: String) -> Int32? {
        line.firstMatch(of: /ceph-mon(?:, pid |\[)(\d+)/).flatMap { Int32($0.1) }
    }

    /// A crash report repeats recent lines, each after a counter such as `-17> `.
    static func isStart(_ line: String) -> Bool { line.contains("ceph-mon, pid ") && !line.contains(/\d>\s/) }

    static func isError(_ line: String) -> Bool { line.contains(/\s[0-9a-f]+ +-1\s/) }

    private static func ending(of run: [String]) -> (Ending, [String]) {
        if let crash = run.first(where: {
            $0.contains("FAILED ceph_assert") || $0.contains("*** Caught signal")
        }) {
            return (.crash, [crash])
        }
        // An error that many lines have followed has not ended the run.
        let errors = run.suffix(20).filter(isError).suffix(2)
        guard let last = errors.last else { return (.silent, run.suffix(2)) }
        let states = ["(probing)", "(synchronizing)", "(electing)", "(leader)", "(peon)"]
        let isStarting =
            run.contains(where: isStart) && !run.contains { line in states.contains { line.contains($0) } }
        guard isStarting, !last.lowercased().contains("signal") else {
            return (.explained, errors + run.suffix(1).filter { $0 != last })
        }
        return (.failedStart, Array(errors))
    }
}
