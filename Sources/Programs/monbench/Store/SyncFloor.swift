import MonitorStore
import NIOCore
import SystemSupport

/// Measures the time to overwrite and sync a record, which is the lower bound for a commit.
enum SyncFloor {
    static let name = "fsync floor"
    /// A slow disk gets fewer syncs.
    private static let longestRound = Duration.milliseconds(500)

    /// - Parameter valueSize: the size of a commit's value, to which Paxos adds about 600 bytes.
    static func measure(on disk: MeasuredDisk, valueSize: Int, count: Int) throws -> BenchResult {
        let path = "\(disk.scratch)/floor"
        let file = try OpenFile(overwriting: path, mode: 0o600)
        defer { try? FileSystem.remove(path) }
        let record = ByteBuffer(repeating: 0x5a, count: valueSize + 600)
        let slots = 64
        for slot in 0..<slots { try file.writeBuffer(record, at: slot * record.readableBytes) }
        try file.sync()
        var result = BenchResult(name: name, proposers: 1)
        for size in BenchResult.roundSizes(of: max(count, 50)) {
            let began = ContinuousClock.now
            for index in 0..<size where ContinuousClock.now - began < longestRound {
                try MeasuredDisk.checkForStop()
                let start = ContinuousClock.now
                try file.writeBuffer(record, at: index % slots * record.readableBytes)
                try file.syncData()
                result.record(ContinuousClock.now - start)
            }
            result.endRound(after: ContinuousClock.now - began)
        }
        return result
    }
}
