#if canImport(Glibc)
    import Glibc
#endif

/// The directory of a new database, which has a temporary name until the database is complete.
final class UnfinishedFolder {
    /// The temporary path.
    let path: String
    private let wanted: String
    private var isBegun = false

    /// - Parameter wanted: the final path, which must be absent or an empty directory.
    init(for wanted: String) throws {
        self.wanted = wanted
        path = Self.path(for: wanted)
        guard FolderContents.names(wanted).isEmpty else {
            throw StoreError(
                .inputOutput, "\(wanted) holds a store already: give a path that does not exist yet")
        }
        guard mkdir(path, 0o755) == 0 else {
            throw StoreError(
                .inputOutput,
                errno == EEXIST
                    ? "\(path) is there already: remove it, unless another copy is being made"
                    : "\(path): \(String(cString: strerror(errno)))")
        }
        isBegun = true
    }

    static func path(for wanted: String) -> String { "\(wanted).unfinished" }

    deinit { if isBegun { FolderContents.remove(path) } }

    func refuseAfterEnd() throws {
        guard !isBegun else { return }
        throw StoreError(.inputOutput, "\(wanted): the new store is complete")
    }

    /// Renames the directory to its final path, replacing an empty directory there.
    func finish() throws {
        guard rename(path, wanted) == 0 else {
            throw StoreError(.inputOutput, "\(wanted): \(String(cString: strerror(errno)))")
        }
        isBegun = false
    }
}
