/// Decides what the progress line of a command shows, and when. It does no I/O; ``Terminal`` draws the line.
struct ProgressLine {
    /// The totals of this process since it started.
    struct Work {
        var elapsed = Duration.zero
        var cpuTime = Duration.zero
        var bytesRead: UInt64 = 0
        var bytesWritten: UInt64 = 0
    }

    static let interval = Duration.milliseconds(500)
    private static let erasure = "\r\u{1B}[K"

    /// The name of the current step; nil if no progress is shown.
    private var label: String?
    private var showsWhileIdle = false
    private var isDrawn = false
    /// Whether other output has left the cursor within a line, which the progress would overwrite.
    private var isWithinLine = false
    /// The work at the last tick; nil if the terminal has had other output since.
    private var last: Work?

    var isActive: Bool { label != nil }

    mutating func begin(_ label: String, whileIdle: Bool) {
        self.label = label
        showsWhileIdle = whileIdle
    }

    /// - Returns: the text that erases the line.
    mutating func end() -> String {
        label = nil
        return giveWay(endsLine: !isWithinLine)
    }

    /// Makes way for other output, until the command has worked for another interval.
    /// - Parameter endsLine: whether that output leaves the cursor at the start of a line.
    /// - Returns: the text that erases the line.
    mutating func giveWay(endsLine: Bool) -> String {
        defer { isDrawn = false }
        isWithinLine = !endsLine
        last = nil
        return isDrawn ? Self.erasure : ""
    }

    /// - Returns: the text that redraws the line; nil to leave the terminal as it is.
    mutating func tick(_ work: Work, columns: Int) -> String? {
        defer { last = work }
        guard let label, let last, !isWithinLine, showsWhileIdle || work.hasAdvanced(since: last) else {
            return nil
        }
        isDrawn = true
        // A line that wraps cannot be erased. The figures matter more than the start of the label.
        return Self.erasure + String("\(label): \(work.text)".suffix(max(1, columns - 1)))
    }
}

extension ProgressLine.Work {
    /// Whether the process has done more than update its progress. An idle process may be waiting for a password prompt
    /// or a pager, which the line must not overwrite.
    fileprivate func hasAdvanced(since earlier: Self) -> Bool {
        cpuTime - earlier.cpuTime > .milliseconds(5)
            || bytesRead &+ bytesWritten > earlier.bytesRead &+ earlier.bytesWritten &+ 4096
    }

    /// `3 s, 512 MiB read, 20 MiB written`
    fileprivate var text: String {
        let amounts = [(bytesRead >> 20, "read"), (bytesWritten >> 20, "written")].filter { $0.0 > 0 }
        return (["\(elapsed.components.seconds) s"] + amounts.map { "\($0) MiB \($1)" }).joined(
            separator: ", ")
    }
}
