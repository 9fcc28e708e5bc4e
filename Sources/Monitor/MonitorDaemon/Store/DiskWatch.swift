import CephTypes
import Monitor
import MonitorStore

/// Watches the store's disk: reserves space while there still is some, and stops the monitor before a write
/// fails.
struct DiskWatch: Sendable {
    private let directory: String
    private let reserve: DiskReserve
    private let space: @Sendable () -> DiskSpace?

    /// The monitor exits with less free space than this. RocksDB writes no larger table at once.
    static let least: UInt64 = 32 << 20

    init(directory: String, space: (@Sendable () -> DiskSpace?)? = nil) {
        self.directory = directory
        self.space = space ?? { DiskSpace(of: directory) }
        reserve = DiskReserve(directory: directory)
    }

    enum Outcome: Equatable, Sendable {
        case enough
        /// A message for the log.
        case notice(String)
        /// The disk is full, and the monitor must exit with this message.
        case full(String)
    }

    /// Checks the free space, and creates or removes the reserve.
    /// - Parameters:
    ///   - size: the size of the reserve (`mon_data_reserve`), created once at most 32 times as much is free.
    ///   - warning: `mon_data_avail_warn`, a percentage. With more free space than this, nothing is reserved.
    func check(size: UInt64, warning: Int) -> Outcome {
        guard let disk = space() else { return .enough }
        let free = disk.free
        if free < Self.least { return .full(diskFullMessage(free)) }
        let isLow = Double(free) / Double(disk.total) * 100 <= Double(warning)
        if isLow, free / 32 <= size, free / 4 > size, !reserve.exists {
            guard reserve.make(size) else { return .enough }
            return .notice(
                "the file system of \(directory) is filling up (\(CephUnits.bytes(free)) free): reserved "
                    + "\(CephUnits.bytes(size)) in \(reserve.path)")
        }
        // The higher threshold for removal keeps the reserve from being created and removed with each compaction.
        if !isLow || free / 64 > size, reserve.release() {
            return .notice(
                "the file system of \(directory) has enough free space again: removed \(reserve.path)")
        }
        return .enough
    }

    private func diskFullMessage(_ free: UInt64) -> String {
        let advice =
            reserve.exists
            ? "'monstore-tool \(directory) compact' may use the space reserved in \(reserve.path)"
            : "'monstore-tool \(directory) store-copy PATH' copies the store to another disk"
        return
            "the file system of \(directory) is full (\(CephUnits.bytes(free)) free): exiting before a write "
            + "fails. Free some space; \(advice)"
    }
}
