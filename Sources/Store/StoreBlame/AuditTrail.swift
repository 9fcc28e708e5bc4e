import CephCluster
import CephCommon
import CephEncoding
import StoreContents
import StoreHistory
import StoreModel

/// The commands in a store's log, found by their time.
final class AuditTrail {
    private let reader: any KeyValueReader
    private let versions: [UInt64]
    /// The last version that was read, cached because adjacent versions are requested in sequence.
    private var read: [UInt64: [LogEntry]] = [:]

    init(_ reader: any KeyValueReader) throws {
        self.reader = reader
        versions = try reader.storedVersions(of: StorePrefix.log)
    }

    /// The time of the oldest log entry in the store; nil if there is none.
    lazy var begin: UTime? = versions.lazy.compactMap { self.entries($0).map(\.stamp).min() }.first

    /// The commands that finished in a time range, earliest first.
    func commands(from start: UTime, to end: UTime) -> [LoggedCommand] {
        // Lines are committed a moment after they were written, so versions are nearly in time order.
        var (low, high) = (0, versions.count)
        while low < high {
            let middle = (low + high) / 2
            if let last = latest(from: middle, to: high), last < start {
                low = middle + 1
            } else {
                high = middle
            }
        }
        let margin = UTime(seconds: end.seconds).adding(60)
        var commands: [LoggedCommand] = []
        for version in versions[max(0, low - 2)...] {
            let entries = entries(version)
            if let first = entries.map(\.stamp).min(), first > margin { break }
            commands += entries.filter { $0.stamp >= start && $0.stamp <= end }.compactMap {
                LoggedCommand($0, version: version)
            }
        }
        return commands.sorted { $0.time < $1.time }
    }

    /// The latest time of a version, or of the next one that has lines.
    private func latest(from index: Int, to end: Int) -> UTime? {
        for index in index..<end {
            if let time = entries(versions[index]).map(\.stamp).max() { return time }
        }
        return nil
    }

    private func entries(_ version: UInt64) -> [LogEntry] {
        if let known = read[version] { return known }
        if read.count > 500 { read.removeAll() }
        let value = (try? reader.value(of: StorePrefix.log, version)).flatMap {
            try? LogVersion.decode(from: $0)
        }
        read[version] = value?.entries ?? []
        return value?.entries ?? []
    }
}
