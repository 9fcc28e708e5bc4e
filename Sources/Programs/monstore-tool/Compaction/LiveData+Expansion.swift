import MonitorStore
import StoreCompaction
import SystemSupport

extension LiveData {
    /// Prints a warning if `ceph-mon` could fill the disk by expanding a database that has this data.
    func noteExpansion(of database: String, engine: StoreEngine) {
        guard let warning = expansionWarning(for: database, engine: engine) else { return }
        Terminal.note(warning)
    }
}

extension StoreCopier {
    /// Prints that warning for the data that was copied to a database.
    func noteExpansion(of database: String) { liveData.noteExpansion(of: database, engine: engine) }
}
