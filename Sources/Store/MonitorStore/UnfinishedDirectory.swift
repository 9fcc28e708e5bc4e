import SystemPackage
import SystemSupport

/// The directory of a new database, which has a temporary name until the database is complete.
final class UnfinishedDirectory {
    /// The temporary path.
    let path: String
    private let wanted: String
    private var isBegun = false

    /// - Parameter wanted: the final path, which must be absent or an empty directory.
    init(for wanted: String) throws {
        let wanted = FileSystem.resolved(wanted) ?? wanted
        try DatabaseDirectory.refuseMountPoint(wanted)
        self.wanted = wanted
        path = Self.path(for: wanted)
        guard try DatabaseDirectory.namesIfPresent(wanted).isEmpty else {
            throw StoreError(
                .inputOutput, "\(wanted) already contains a store: give a path that does not exist yet")
        }
        do {
            try FileSystem.makeDirectory(path, mode: 0o755)
        } catch {
            guard error.code == .fileExists else { throw StoreError(error) }
            throw StoreError(
                .inputOutput, "\(path) already exists: remove it, unless another copy is in progress")
        }
        isBegun = true
    }

    static func path(for wanted: String) -> String { "\(wanted).unfinished" }

    deinit { if isBegun { DatabaseDirectory.remove(path) } }

    func refuseAfterEnd() throws {
        guard !isBegun else { return }
        throw StoreError(.inputOutput, "\(wanted): the new store is already finished")
    }

    /// Renames the directory to its final path, replacing an empty directory there.
    func finish() throws {
        try translated { try FileSystem.rename(path, to: wanted) }
        isBegun = false
    }
}
