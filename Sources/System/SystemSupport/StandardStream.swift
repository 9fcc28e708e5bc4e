import Glibc

/// The three file descriptors that a process inherits.
package enum StandardStream: Int32, Sendable {
    case input, output, error

    package var isTerminal: Bool { isatty(rawValue) == 1 }
}
