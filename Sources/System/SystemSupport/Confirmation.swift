import ByteText
import Glibc

/// The operator's answer to a yes-or-no question. Every program asks through this type.
package enum Confirmation: Sendable {
    case given
    case declined
    /// Stdin is not a terminal, so a script runs the command. Each caller decides what that means.
    case notAsked

    /// Asks on the terminal that stdin reads from, even if stdout and stderr are redirected.
    /// - Parameter acceptsPipedYes: whether a script may answer with the line `yes` on stdin.
    package static func ask(_ question: String, acceptsPipedYes: Bool = false) -> Confirmation {
        guard StandardStream.input.isTerminal else {
            return acceptsPipedYes && readLine() == "yes" ? .given : .notAsked
        }
        Terminal.clearProgress()
        waitForPipedOutput()
        guard show(Array("\(Escape.terminal(question)) [y/N] ".utf8)) else { return .declined }
        return ["y", "yes"].contains(readLine()?.filter { !$0.isWhitespace }.lowercased())
            ? .given : .declined
    }

    /// A shell opens stdin for writing too, but `< /dev/tty` does not.
    private static func show(_ prompt: [UInt8]) -> Bool {
        (try? OpenFile(.input).write(prompt)) != nil
            || (try? OpenFile(updating: "/dev/tty", creatingWith: nil).write(prompt)) != nil
    }

    /// Gives a program such as `tee` up to a second to show the plan, so that the question appears below it.
    private static func waitForPipedOutput() {
        let redirected = [StandardStream.output, .error].filter { !$0.isTerminal }
        guard !redirected.isEmpty else { return }
        for _ in 0..<20 {
            let isRead = redirected.allSatisfy { stream in
                var unread: Int32 = 0
                return ioctl(stream.rawValue, UInt(FIONREAD), &unread) != 0 || unread <= 0
            }
            usleep(50_000)
            if isRead { return }
        }
    }
}
