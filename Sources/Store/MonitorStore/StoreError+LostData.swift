import DatabaseReader

extension StoreError {
    /// Whether a failed read means that data is gone. A bad sector or a missing table does; a lack of memory,
    /// descriptors or permissions does not. The engines report `errno` only as text.
    package var meansLostData: Bool {
        kind == .corruption
            || kind == .inputOutput
                && ["Input/output error", "No such file"].contains { description.contains($0) }
    }
}
