import CephCommon
import CephEncoding
import MonitorStore
import NIOCore
import ToolAdvice

/// The ranges of keys in which a repaired store may have lost something, although its contents are consistent.
///
/// The record is a key of the store, so it follows every copy and conversion. Monitors neither read nor replicate it.
package enum RepairDoubts {
    static let key = StoreKey(StorePrefix.monitor, "repair_gaps")

    /// Adds the unreadable parts of the original to the record of its copy, unless a check would notice their loss.
    /// - Parameter original: its directory may show further losses, such as a deleted log.
    package static func record(
        _ gaps: [StoreGap], of original: MonitorDirectory? = nil, in copy: some KeyValueStore
    ) throws {
        let losses = original.map { StoreChecker.SmallFiles($0).losses } ?? []
        let doubtful = (gaps + losses.map(StoreGap.init)).filter { $0.doubt != nil }
        guard !doubtful.isEmpty else { return }
        let bounds = try (recorded(in: copy) + doubtful).flatMap { [$0.after, $0.before] }
        var transaction = StoreTransaction()
        transaction.put(key, CephEncoder.encode(bounds.map { ByteBuffer(bytes: $0?.combined ?? []) }))
        try copy.apply(transaction)
    }

    /// A record that cannot be decoded stands for a gap without bounds.
    package static func recorded(in store: any KeyValueReader) throws -> [StoreGap] {
        guard let value = try store.value(of: key) else { return [] }
        let stored = (try? CephDecoder.decode([ByteBuffer].self, from: value)) ?? [ByteBuffer()]
        let bounds = stored.map { bytes in
            bytes.readableBytes == 0 ? nil : bytes.withUnsafeReadableBytes { StoreKey(combined: $0) }
        }
        return stride(from: 0, to: bounds.count, by: 2).map {
            StoreGap(
                reason: "lost before a repair", after: bounds[$0],
                before: bounds.dropFirst($0 + 1).first ?? nil)
        }
    }
}

extension StoreChecker {
    mutating func checkRepairDoubts() throws {
        let advice: Advice =
            "let `\(ToolCommand.recover)` combine this store with another monitor's or a backup; "
            + "or accept the loss with `\(ToolCommand.acceptRepairGaps)`"
        var seen: Set<String> = []
        for doubt in try RepairDoubts.recorded(in: reader).compactMap(\.doubt)
        where seen.insert(doubt).inserted {
            list.add(.warning, RepairDoubts.key, doubt, fix: .advice(advice))
        }
    }
}
