import MonitorStore
import SystemPackage

extension StoreError {
    /// This error with the kind that starts a self-repair. The `errno` stays, so an I/O error still proves no corruption.
    var asUnusable: StoreError { StoreError(.corruption, description, code: code) }

    /// Completes "the store …".
    var verdict: String { code == .ioError ? "cannot be read" : "is corrupt" }
}
