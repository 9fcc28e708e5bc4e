import CephCommon
import CephEncoding
import StoreModel

/// The outcome of the last scrub. It is committed through Paxos, so every later leader knows it.
package struct ScrubRecord: Equatable, Sendable {
    static let key = StoreKey(StorePrefix.monitorStore, "last_scrub")

    /// When a scrub last reached the last key; zero if none has.
    package internal(set) var finished = UTime.zero
    /// The monitors whose stores differed in that scrub.
    package internal(set) var mismatches: [String] = []
    /// Whether a later scrub has started and not finished.
    package internal(set) var isUnfinished = false

    /// An unreadable record counts as none: the next scrub replaces it.
    init(in store: any KeyValueReader) {
        guard let value = try? store.value(of: Self.key),
            let record = try? CephDecoder.decode(Self.self, from: value)
        else { return }
        self = record
    }

    private init() {}

    var transaction: StoreTransaction {
        var transaction = StoreTransaction()
        transaction.put(Self.key, CephEncoder.encode(self))
        return transaction
    }
}

extension ScrubRecord: CephCodable {
    package init(from decoder: inout CephDecoder) throws {
        self = try decoder.versioned(upTo: 1) { _, body in
            var record = ScrubRecord()
            record.finished = try body.decode("finished")
            record.mismatches = try body.decode("mismatches")
            record.isUnfinished = try body.decode("unfinished")
            return record
        }
    }

    package func encode(into encoder: inout CephEncoder) {
        encoder.versioned(1, compatible: 1) { body in
            body.encode(finished)
            body.encode(mismatches)
            body.encode(isUnfinished)
        }
    }
}
