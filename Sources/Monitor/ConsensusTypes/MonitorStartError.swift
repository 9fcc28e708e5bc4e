import ToolAdvice

/// The reason why a monitor does not start on a store.
package struct MonitorStartError: ToolFailure, CustomStringConvertible {
    private let reason: String

    package init(_ reason: String) { self.reason = reason }

    package var description: String { message(for: nil) }
    package var exitStatus: ExitStatus { .corrupt }

    package func message(for path: String?) -> String {
        "\(reason); `\(ToolCommand.check.on(path))` lists all problems in the store"
    }

    /// Rejects a version that is close to overflowing. Versions grow by one, so such a number means
    /// corruption.
    package static func checkVersion(_ version: UInt64, _ prefix: String) throws {
        guard version < 1 << 62 else {
            throw MonitorStartError("\(prefix)/last_committed is \(version), which is impossibly high")
        }
    }

    /// Runs `body`, and converts any error that it throws into this type, prefixed with `context`.
    package static func naming<T>(_ context: String = "", _ body: () throws -> T) throws(MonitorStartError)
        -> T
    {
        do {
            return try body()
        } catch let error as MonitorStartError {
            throw error
        } catch {
            throw MonitorStartError("\(context)\(error)")
        }
    }
}
