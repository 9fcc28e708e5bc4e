import ArgumentParser
import ByteText
import CephCommands
import Glibc
import Messenger
import Monitor
import NIOCore
import SystemSupport

/// Prints replies: their output to stdout or a file, and status messages and errors to stderr.
final class ReplyPrinter {
    /// The output file, or nil for stdout.
    private let file: Destination?
    /// The daemon name that precedes each reply when several daemons reply.
    private let daemon: String?
    private let shared: Shared

    private final class Destination {
        let file: OpenFile
        /// A new file is private, because replies may contain keys and passwords.
        init(_ path: String) throws(SystemError) { file = try OpenFile(overwriting: path, mode: 0o600) }
    }

    /// The state that a printer shares with its labeled copies.
    private final class Shared {
        var status: Int32 = 0
    }

    /// The error number of the last failed command, or 0.
    var exitStatus: Int32 { shared.status }

    /// - Parameter path: a file to create or truncate; `-` and nil mean stdout.
    init(path: String?) throws {
        (daemon, shared) = (nil, Shared())
        guard let path, path != "-" else {
            file = nil
            return
        }
        do {
            file = try Destination(path)
        } catch {
            throw ValidationError("cannot write --out-file \(path): \(error.code)")
        }
    }

    private init(_ other: ReplyPrinter, _ daemon: String?) {
        (file, shared, self.daemon) = (other.file, other.shared, daemon)
    }

    /// Returns a printer with the same destination that prefixes each reply with a daemon's name.
    func labeled(_ daemon: String?) -> ReplyPrinter { ReplyPrinter(self, daemon) }

    /// Prints a reply. A failed command may have output too.
    func print(_ reply: MonClientReply) throws {
        try write(reply.output.readableBytesView)
        if reply.code != 0 {
            print(CommandError(code: reply.code, status: reply.status))
        } else if !reply.status.isEmpty {
            Terminal.note((daemon.map { "\($0): " } ?? "") + reply.status)
        }
    }

    func print(_ text: String) throws { try write(text.cephBytes) }

    private func write(_ bytes: some Collection<UInt8>) throws {
        guard !bytes.isEmpty else { return }
        if let file {
            try file.file.write(bytes)
            return
        }
        let output = OpenFile(.output)
        if let daemon { try output.write("\(daemon): ".cephBytes) }
        try output.write(bytes)
        if Array(bytes.suffix(1)) != [UInt8(ascii: "\n")] { try output.write("\n".utf8) }
    }

    /// Prints an error, and makes its number the exit status.
    func print(_ error: CommandError) {
        let number = error.code == .min ? 1 : abs(error.code)
        shared.status = number > 255 ? 1 : number
        Terminal.note("Error \(error.name): \(daemon.map { "\($0): " } ?? "")\(error.status)")
    }
}

extension Terminal {
    /// The width of the terminal, or 80 if stdout is not a terminal.
    static var columns: Int {
        var size = winsize()
        return ioctl(STDOUT_FILENO, UInt(TIOCGWINSZ), &size) == 0 && size.ws_col > 0 ? Int(size.ws_col) : 80
    }
}
