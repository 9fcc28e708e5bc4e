import ClusterRecovery
import MonitorStore
import StoreAnalysis
import SystemSupport

/// Opens the earlier state that `undelete --from` names.
enum EarlierState {
    /// - Parameters:
    ///   - text: the path of a store or backup, or a time if `store` is an archive.
    ///   - scratch: holds the salvaged copy of a corrupt store. It must outlive the reader.
    /// - Returns: the store, and a warning if it is corrupt.
    static func open(
        _ text: String, of store: StoreArgument, _ scratch: ScratchDirectory
    ) throws -> (store: any KeyValueReader, warning: String?) {
        if store.isArchive, !FileSystem.exists(text), HistoryTime(text) != nil {
            return (try ArchiveOptions.open(store.path, at: text), nil)
        }
        var old = StoreArgument()
        old.path = text
        return try old.openSalvaging(scratch)
    }
}
