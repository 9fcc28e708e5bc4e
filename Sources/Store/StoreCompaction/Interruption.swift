import SystemSupport
import ToolAdvice

/// Turns a stop signal during a long copy into an error, so that the partial copy is removed.
package enum Interruption {
    /// Runs `body`, which must call ``check()`` periodically. A second signal terminates the process
    /// immediately.
    package static func whileCatching<T>(_ body: () throws -> T) rethrows -> T {
        let stop = DeferredStop()
        defer { stop.restore() }
        return try body()
    }

    package static func check() throws {
        guard DeferredStop.isPending else { return }
        throw ToolError(.interrupted, "interrupted; the partial copy was removed and the store is unchanged")
    }
}
