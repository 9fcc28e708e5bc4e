import CephEncoding
import DatabaseReader

/// The process that has a database open for writing.
public struct StoreHolder: Sendable {
    /// The process that holds the lock.
    public let processID: Int32
    /// The process's command name, if `/proc` provides it.
    public let command: String?

    /// Returns the process that holds a database directory's lock; nil if it is not locked.
    public static func find(of path: String) throws -> StoreHolder? {
        guard let processID = try DatabaseReader.StoreLock.holder(of: path) else { return nil }
        let name = contentsIfReadable(of: "/proc/\(processID)/comm").map { String(cephBytes: $0) }
        return StoreHolder(
            processID: processID, command: name?.split(separator: "\n").first.map(String.init))
    }
}

extension StoreHolder: CustomStringConvertible {
    public var description: String { "\(command ?? "a process") (pid \(processID))" }
}

extension StoreHolder {
    /// Refuses a store that another process has open for writing.
    static func refuse(_ path: String) throws {
        guard let holder = try? find(of: path) else { return }
        throw StoreError(
            .locked, "\(path) is open in \(holder); stop it first")
    }
}
