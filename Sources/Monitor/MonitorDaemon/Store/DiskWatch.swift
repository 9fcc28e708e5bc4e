import CephCommon
import Monitor
import MonitorStore

/// Reserves space on the store's disk while there still is some, so that a monitor can start again once the disk is full.
struct DiskWatch: Sendable {
    private let directory: String
    private let reserve: DiskReserve
    private let space: @Sendable () -> DiskSpace?

    init(directory: String, space: (@Sendable () -> DiskSpace?)? = nil) {
        self.directory = directory
        self.space = space ?? { DiskSpace(of: directory) }
        reserve = DiskReserve(directory: directory)
    }

    /// Checks the free space, and creates or removes the reserve.
    /// - Parameters:
    ///   - size: the size of the reserve (`mon_data_reserve`), created once at most 32 times as much is free.
    ///   - warning: `mon_data_avail_warn`, a percentage. With more free space than this, nothing is reserved.
    /// - Returns: a line for the log.
    func check(size: UInt64, warning: Int) -> String? {
        guard let disk = space() else { return nil }
        let free = disk.free
        let isLow = Double(free) / Double(disk.total) * 100 <= Double(warning)
        if isLow, free / 32 <= size, free / 4 > size, !reserve.exists {
            guard reserve.make(size) else { return nil }
            return "the file system of \(directory) is filling up (\(CephUnits.bytes(free)) free): reserved "
                + "\(CephUnits.bytes(size)) in \(reserve.path)"
        }
        // The higher threshold for removal keeps the reserve from being created and removed with each compaction.
        guard !isLow || free / 64 > size, reserve.release() else { return nil }
        return "the file system of \(directory) has enough free space again: removed \(reserve.path)"
    }
}
