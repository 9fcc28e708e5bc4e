import ByteText
import NIOConcurrencyHelpers
import NIOCore

/// Keeps unauthenticated peers from flooding the log. It passes a limited number of lines per second, then
/// reports how many were dropped.
final class LogLimiter: Sendable {
    private struct State {
        var began = NIODeadline.uptimeNanoseconds(0)
        var written = 0
        var dropped = 0
    }

    /// The length in bytes at which a line is truncated.
    private static let longestLine = 512
    private let limit: Int
    private let state = NIOLockedValueBox(State())

    init(linesPerSecond: Int) { limit = linesPerSecond }

    /// - Returns: the lines to write now.
    func admit(_ line: String, at time: NIODeadline) -> [String] {
        state.withLockedValue { state in
            var lines: [String] = []
            if time - state.began >= .seconds(1) {
                if state.dropped > 0 {
                    lines.append("\(state.dropped) similar lines were suppressed")
                }
                state = State(began: time)
            }
            guard state.written < limit else {
                state.dropped += 1
                return lines
            }
            state.written += 1
            guard line.cephByteCount > Self.longestLine else { return lines + [line] }
            return lines + [line.bytePrefix(Self.longestLine) + "…"]
        }
    }
}
