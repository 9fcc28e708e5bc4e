import Glibc
import Synchronization

/// Ctrl-C during a long copy: it ends as after a failure, which removes what is not finished.
enum Interruption {
    private static let isRequested = Atomic(false)

    /// Runs `body`, which calls ``check()`` now and then. A second Ctrl-C ends the program at once.
    static func heeded<T>(_ body: () throws -> T) rethrows -> T {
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
