import CephCommon
import MonitorStore
import StoreCompaction
import StoreContents
import StoreGrowth
import SystemSupport
import ToolAdvice

/// The notes that `compact` prints.
extension StoreCompaction {
    /// A prefix with fewer bytes on disk is not worth a note.
    private static let largePrefix: UInt64 = 16 << 20

    convenience init(_ directory: MonitorDirectory, scratch: ScratchDisk?, _ settings: StoreSettings) {
        self.init(
            directory, scratch: scratch, options: settings.options,
            choosesTableFormat: settings.choosesTableFormat,
            note: { Terminal.note($0) })
    }

    /// Explains the live data of a store that does not fit its disk. A store that cannot be read gets no advice.
    func noteAdvice() {
        guard let reader = try? SnapshotStore(path: directory.database), let usage = try? StoreUsage(reader)
        else {
            return
        }
        for reason in GrowthReport(reader, usage, onDisk: nil).reasons {
            Terminal.note(
                "compaction cannot remove this: \(reason.sentence)\n  → \(reason.advice.text(for: directory.path ?? directory.database))"
            )
        }
    }

    /// Names the tables that were not examined, and the largest part of a store that is still large.
    func noteResult() {
        let path = directory.path ?? directory.database
        if !keptTableSizes.isEmpty {
            let size = CephUnits.bytes(keptTableSizes.reduce(0, +))
            Terminal.note(
                "tables of \(size) were compact already, and were not read; `\(ToolCommand.check.on(path))` verifies them"
            )
        }
        guard let (prefix, size) = try? largestPrefix(), size >= Self.largePrefix else { return }
        Terminal.note(
            "compaction cannot remove live data, of which '\(URLEscape.escape(prefix))' has the most "
                + "(\(CephUnits.bytes(size))); `\(ToolCommand.summary.on(path))` shows what keeps it")
    }

    /// Reads only the indexes of the tables, and the first key of each prefix.
    private func largestPrefix() throws -> (prefix: String, size: UInt64)? {
        let store = try SnapshotStore(path: directory.database)
        let sizes = try store.prefixes().map { prefix in
            let range = StoreKey.range(of: prefix)
            return (prefix: prefix, size: store.approximateSize(from: range.from, to: range.to))
        }
        return sizes.max { $0.size < $1.size }
    }

    func noteExpansion() {
        (try? liveData())?.noteExpansion(of: directory.database, engine: directory.engine)
    }
}
