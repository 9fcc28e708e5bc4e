import SystemSupport

/// Turns a stop signal during a long copy into an error, so that the partial copy is removed.
enum Interruption {
    /// Runs `body`, which must call ``check()`` periodically. A second signal terminates the process
    /// immediately.
    static func whileCatching<T>(_ body: () throws -> T) rethrows -> T {
        let stop = DeferredStop()
        defer { stop.restore() }
        return try body()
    }

    static func check() throws {
        guard DeferredStop.isPending else { return }
        throw ToolError(
            status: 130, description: "interrupted; the partial copy was removed and the store is unchanged")
    }
}
