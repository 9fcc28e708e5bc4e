import CephTypes
import Glibc
import Monitor
import MonitorStore

/// Watches the store's disk: reserves space while there still is some, and stops the monitor before a write
/// fails.
struct DiskWatch: Sendable {
    private let folder: String
    private let reserve: DiskReserve
    private let space: @Sendable () -> DiskSpace?

    /// The monitor exits with less free space than this. RocksDB writes no larger table at once.
    static let least: UInt64 = 32 << 20

    init(folder: String, space: (@Sendable () -> DiskSpace?)? = nil) {
        self.folder = folder
        self.space = space ?? { DiskSpace(of: folder) }
        reserve = DiskReserve(folder: folder)
    }

    enum Outcome: Equatable, Sendable {
        case enough
        /// A message for the log.
        case news(String)
        /// The disk is full, and the monitor must exit with this message.
        case full(String)
    }

    /// Checks the free space, and creates or removes the reserve.
    /// - Parameters:
    ///   - size: the size of the reserve (`mon_data_reserve`), created once at most 32 times as much is free.
    ///   - warning: `mon_data_avail_warn`, a percentage. With more free space than this, nothing is reserved.
    func look(size: UInt64, warning: Int) -> Outcome {
        guard let disk = space() else { return .enough }
        let free = disk.free
        if free < Self.least { return .full(farewell(free)) }
        let isLow = Double(free) / Double(disk.total) * 100 <= Double(warning)
        if isLow, free / 32 <= size, free / 4 > size, !reserve.exists {
            guard reserve.make(size) else { return .enough }
            return .news(
                "the disk of \(folder) fills up, \(CephUnits.bytes(free)) are free: \(CephUnits.bytes(size)) of it are kept "
                    + "aside in \(reserve.path)")
        }
        // The higher threshold for removal keeps the reserve from coming and going with each compaction.
        if !isLow || free / 64 > size, reserve.giveUp() {
            return .news("the disk of \(folder) has room again: \(reserve.path) is removed")
        }
        return .enough
    }

    private func farewell(_ free: UInt64) -> String {
        let way =
            reserve.exists
            ? "'monstore-tool \(folder) compact' may use the space reserved in \(reserve.path)"
            : "'monstore-tool \(folder) store-copy PATH' takes the store to another disk"
        return
            "the disk of \(folder) is full, \(CephUnits.bytes(free)) are left: the monitor exits before a write fails. Free some space; "
            + way
    }
}
