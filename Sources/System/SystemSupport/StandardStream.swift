import Glibc

/// The three file descriptors that a process inherits.
package enum StandardStream: Int32, Sendable {
    case input, output, error

    /// The name in messages. Interpolating the case would use reflection, which costs a tenth of a short run.
    var name: String {
        switch self {
        case .input: "standard input"
        case .output: "standard output"
        case .error: "standard error"
        }
    }

    package var isTerminal: Bool { isatty(rawValue) == 1 }

    /// Occupies the streams that the caller has closed, with descriptors on which reads and writes still fail.
    /// A store's file would otherwise get the descriptor's number, and receive the program's messages.
    package static func occupyClosed() {
        for stream in [input, output, error] where fcntl(stream.rawValue, F_GETFD) == -1 {
            _ = open("/dev/null", stream == .input ? O_WRONLY : O_RDONLY)
        }
    }
}
