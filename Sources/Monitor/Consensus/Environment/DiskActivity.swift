/// The timing of the store's writes, measured around the writes themselves. Time that a write spends waiting
/// for the monitor's thread is not included, so a busy monitor does not look like a slow disk.
package struct DiskActivity: Equatable, Sendable {
    /// The number of synced writes that have completed.
    package var syncCount: UInt64 = 0
    /// The duration of the latest synced write.
    package var latestSync = Duration.zero
    /// The time since that write completed.
    package var sinceLatestSync = Duration.zero
    /// How long the write in progress has been running; zero if there is none.
    package var currentWrite = Duration.zero

    package init() {}
}
