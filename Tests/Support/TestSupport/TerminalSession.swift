import Foundation

/// Runs a command in a session with a controlling terminal, at which an operator has typed an answer.
package struct TerminalSession: CustomStringConvertible, Sendable {
    package enum Stream: CaseIterable, Sendable { case terminal, pipe, closed }

    package let input: Stream
    package let output: Stream
    package let errors: Stream

    package init(input: Stream, output: Stream, errors: Stream) {
        (self.input, self.output, self.errors) = (input, output, errors)
    }

    /// Every combination of the three streams.
    package static let all = Stream.allCases.flatMap { input in
        Stream.allCases.flatMap { output in
            Stream.allCases.map { Self(input: input, output: output, errors: $0) }
        }
    }

    package var description: String { "stdin \(input), stdout \(output), stderr \(errors)" }

    /// - Parameter command: words for `sh`.
    /// - Returns: everything that reached the terminal or a pipe.
    package func run(_ command: String, typing answer: String) throws -> String {
        func redirection(_ stream: Stream, _ number: Int) -> String {
            [.terminal: "\(number)>&3", .pipe: "\(number)>&4", .closed: "\(number)>&-"][stream] ?? ""
        }
        let (master, path) = try Self.openTerminal()
        defer { close(master) }
        // The answer waits in the terminal until the command reads it.
        _ = write(master, "\(answer)\n", answer.utf8.count + 1)
        let source =
            [.terminal: "\(command) <&3", .pipe: "echo \(answer) | \(command)", .closed: "\(command) <&-"][
                input] ?? ""
        let line =
            "exec 3<>\(path); { \(source) \(redirection(output, 1)) \(redirection(errors, 2)); } 4>&1 | cat"
        let piped = try Program.run("setsid", ["--wait", "sh", "-c", line])
        var (screen, block) = ([UInt8](), [UInt8](repeating: 0, count: 4096))
        while case let count = read(master, &block, block.count), count > 0 { screen += block[..<count] }
        return String(decoding: screen, as: UTF8.self) + piped.text
    }

    private static func openTerminal() throws -> (master: Int32, path: String) {
        // Linux's TIOCSPTLCK and TIOCGPTN, macros that Swift cannot import.
        let (unlock, getNumber): (UInt, UInt) = (0x4004_5431, 0x8004_5430)
        let master = open("/dev/ptmx", O_RDWR | O_NOCTTY | O_NONBLOCK | O_CLOEXEC)
        var number: Int32 = 0
        guard ioctl(master, unlock, &number) == 0, ioctl(master, getNumber, &number) == 0 else {
            throw POSIXError(.ENOTTY)
        }
        return (master, "/dev/pts/\(number)")
    }
}
