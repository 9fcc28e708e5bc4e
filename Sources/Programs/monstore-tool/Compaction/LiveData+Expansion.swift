import MonitorStore
import SystemSupport

extension LiveData {
    /// Prints a warning if `ceph-mon` could fill the disk by expanding a database that has this data.
    func noteExpansion(of database: String, engine: StoreEngine) {
        guard let warning = expansionWarning(for: database, engine: engine) else { return }
        Terminal.note(warning)
    }
}
