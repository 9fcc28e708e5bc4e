import ByteText
import Dispatch
import Glibc
import Synchronization

/// Progress and hints, which go to stderr only if it is a terminal.
extension Terminal {
    /// Whether `--quiet` suppresses progress and hints. Set once, before a command runs.
    nonisolated(unsafe) package static var isQuiet = false
    private static let isInteractive = StandardStream.error.isTerminal
    private static let line = Mutex(ProgressLine())

    private static var showsProgress: Bool { isInteractive && !isQuiet }

    package static func hint(_ text: String) { if showsProgress { note(text) } }

    /// Shows a label with the time and the bytes that this process has read and written, until ``endProgress()``.
    ///
    /// The line appears after a second. The kernel counts the bytes, so no code has to report its own progress.
    /// - Parameter whileIdle: whether to update the line while the process waits, for a step that never prompts.
    package static func progress(_ label: String, whileIdle: Bool = false) {
        guard showsProgress else { return }
        line.withLock { $0.begin(Escape.terminal(label).replacing("\n", with: " "), whileIdle: whileIdle) }
        _ = timer
    }

    package static func endProgress() { line.withLock { draw($0.end()) } }

    /// Erases the progress line before a prompt or another program uses the terminal.
    static func clearProgress() { line.withLock { draw($0.giveWay(endsLine: true)) } }

    /// Writes to a file that may be the terminal, without mixing the bytes with the progress line.
    package static func write(_ bytes: [UInt8], to file: borrowing OpenFile) throws(SystemError) {
        guard line.withLock({ $0.isActive }), let last = bytes.last else { return try file.write(bytes) }
        guard isatty(file.raw) == 1 else {
            // The reader of a pipe, such as a pager, may use the terminal at any time from now on.
            if try file.status().isPipeOrSocket { endProgress() }
            return try file.write(bytes)
        }
        try line.withLock { line throws(SystemError) in
            draw(line.giveWay(endsLine: last == UInt8(ascii: "\n")))
            try file.write(bytes)
        }
    }

    nonisolated(unsafe) private static let timer: any DispatchSourceTimer = {
        let began = ContinuousClock.now
        let interval = ProgressLine.interval / .seconds(1)
        let timer = DispatchSource.makeTimerSource(queue: DispatchQueue(label: "progress"))
        timer.schedule(deadline: .now() + interval, repeating: interval)
        timer.setEventHandler {
            guard isInForeground else { return }
            let work = work(elapsed: .now - began)
            line.withLock { draw($0.tick(work, columns: columns) ?? "") }
        }
        timer.resume()
        return timer
    }()

    private static func draw(_ text: String) { try? OpenFile(.error).write(text.utf8) }

    private static func work(elapsed: Duration) -> ProgressLine.Work {
        // The first two lines count the bytes of all reads and of all writes.
        let counts = (FileSystem.text(of: "/proc/self/io") ?? "").split(separator: "\n").prefix(2)
            .compactMap { $0.split(separator: " ").last.flatMap { UInt64($0) } }
        return ProgressLine.Work(
            elapsed: elapsed, cpuTime: SystemClock.processTime, bytesRead: counts.first ?? 0,
            bytesWritten: counts.last ?? 0)
    }

    /// False for a background job of a shell, whose progress would overwrite the prompt.
    private static var isInForeground: Bool {
        [-1, getpgrp()].contains(tcgetpgrp(StandardStream.error.rawValue))
    }

    private static var columns: Int {
        var size = winsize()
        let isKnown = ioctl(StandardStream.error.rawValue, UInt(TIOCGWINSZ), &size) == 0 && size.ws_col > 0
        return isKnown ? Int(size.ws_col) : 80
    }
}
