import ClusterArchive
import Monitor
import MonitorStore
import StoreCheck

extension CheckReport {
    /// Checks every frame of an archive, and then the state that `--at` selects.
    init(ofArchive store: StoreArgument) throws {
        let findings = try store.settings.archives.archive(store.path).check()
        do {
            let state = try store.openForReading()
            let report = try StoreChecker.check(state, start: { try Monitor.tryStart(on: $0) }).ofBackup
            self.init(findings, with: report)
        } catch let error as StoreError where error.kind == .corruption && !findings.isEmpty {
            self.init(findings, with: nil)
        }
    }
}
