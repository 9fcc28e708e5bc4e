import CephCommon
import CephEncoding
import MonitorStore
import NIOCore

/// The result of replaying the Paxos log, for every key that it touches. Only a fingerprint of each value is
/// kept.
package struct PaxosReplay {
    package struct Outcome {
        package let paxosVersion: UInt64
        /// The final value, or nil if the key was erased.
        package let value: Fingerprint?
    }

    package struct Fingerprint: Hashable {
        let length: Int
        let crc: UInt32
        /// The value as a counter, if it is eight bytes long.
        let number: UInt64?

        init(_ value: ByteBuffer) {
            length = value.readableBytes
            crc = CRC32C.checksum(value, seed: 0)
            number = length == 8 ? value.getInteger(at: value.readerIndex, endianness: .little) : nil
        }
    }

    package private(set) var outcomes: [StoreKey: Outcome] = [:]
    /// Values that a later version overwrote or erased. A store that has one of them missed that later write.
    private(set) var earlier: [StoreKey: Set<Fingerprint>] = [:]
    /// The erased key ranges, in commit order.
    package private(set) var erasedRanges:
        [(prefix: String, start: String, end: String, paxosVersion: UInt64)] = []
    /// The start of the contiguous end of the log. A lost version may have overwritten the results of earlier
    /// ones.
    package let unbrokenFrom: UInt64

    /// - Parameter versions: the readable versions, in ascending order.
    package init(_ versions: [UInt64], unbrokenFrom: UInt64, in reader: any KeyValueReader) throws {
        self.unbrokenFrom = unbrokenFrom
        for version in versions {
            guard let value = try reader.value(of: StoreKey(StorePrefix.paxos, "\(version)")) else {
                continue
            }
            guard let transaction = try? StoreTransaction.decode(from: value) else { continue }
            for operation in transaction.operations { apply(operation, version) }
        }
    }

    private mutating func apply(_ operation: StoreTransaction.Operation, _ version: UInt64) {
        // Keys with the paxos prefix are also written outside Paxos transactions.
        guard operation.prefix != StorePrefix.paxos else { return }
        switch operation {
        case .put(let key, let value): set(key, Fingerprint(value), version)
        case .erase(let key): set(key, nil, version)
        case .eraseRange(let prefix, let start, let end):
            let (low, high) = (StoreKey(prefix, start), StoreKey(prefix, end))
            for key in outcomes.keys
            where !StoreKey.precedes(key, low) && StoreKey.precedes(key, high) && key.prefix == prefix {
                set(key, nil, version)
            }
            erasedRanges.append((prefix, start, end, version))
        case .compact:
            break
        }
    }

    private mutating func set(_ key: StoreKey, _ value: Fingerprint?, _ version: UInt64) {
        if let before = outcomes[key]?.value, before != value { earlier[key, default: []].insert(before) }
        outcomes[key] = Outcome(paxosVersion: version, value: value)
    }

    /// Whether the store contains the committed value.
    func agrees(_ key: StoreKey, _ outcome: Outcome, in reader: any KeyValueReader) throws -> Bool {
        try reader.value(of: key).map(Fingerprint.init) == outcome.value
    }

    /// Whether a counter has the value that the last transaction gave it.
    func confirms(_ key: StoreKey, _ number: UInt64) -> Bool {
        outcomes[key]?.value?.number == number
    }

    /// The effect of one version's transaction on a key.
    package enum ReplayedValue {
        case put(ByteBuffer)
        case erased
        /// The version cannot be read, or does not touch the key.
        case unknown
    }

    package static func value(
        of key: StoreKey, after version: UInt64, in reader: any KeyValueReader
    ) throws -> ReplayedValue {
        guard let bytes = try reader.value(of: StoreKey(StorePrefix.paxos, "\(version)")),
            let transaction = try? StoreTransaction.decode(from: bytes)
        else { return .unknown }
        var result = ReplayedValue.unknown
        for operation in transaction.operations {
            switch operation {
            case .put(key, let value): result = .put(value)
            case .erase(key): result = .erased
            case .eraseRange(key.prefix, let start, let end):
                let (low, high) = (StoreKey(key.prefix, start), StoreKey(key.prefix, end))
                if !StoreKey.precedes(key, low) && StoreKey.precedes(key, high) { result = .erased }
            default: break
            }
        }
        return result
    }
}
