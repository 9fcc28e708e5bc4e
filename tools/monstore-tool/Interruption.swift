import Glibc
import Synchronization

/// Turns SIGINT and SIGTERM during a long copy into an error, so that the partial copy is removed.
enum Interruption {
    private static let isRequested = Atomic(false)

    /// Runs `body`, which must call ``check()`` periodically. A second signal terminates the process
    /// immediately.
    static func whileCatching<T>(_ body: () throws -> T) rethrows -> T {
        for number in [SIGINT, SIGTERM] {
            signal(number) { number in
                Interruption.isRequested.store(true, ordering: .relaxed)
                signal(number, SIG_DFL)
            }
        }
        defer { for number in [SIGINT, SIGTERM] { signal(number, SIG_DFL) } }
        return try body()
    }

    static func check() throws {
        guard isRequested.load(ordering: .relaxed) else { return }
        throw ToolError(
            status: 130, description: "interrupted; the partial copy was removed and the store is unchanged")
    }
}
