import CephCluster
import CephEncoding

/// The leader's request for checksums of a peon's store, or the peon's result (src/messages/MMonScrub.h).
package struct MMonScrub: CephMessage, Equatable {
    package static let type = MessageType.monScrub
    package static let headVersion: UInt16 = 2
    package static let compatVersion: UInt16 = 2
    package static let access = MessageAccess.members

    package enum Op: UInt8, CustomStringConvertible, Sendable {
        case scrub = 1
        case result = 2

        package var description: String { self == .scrub ? "scrub" : "result" }
    }

    package var op: Op
    /// The Paxos version whose state is compared.
    package var version: UInt64
    /// In ``Op/result``: the peon's checksums and key counts.
    package var result: ScrubResult
    /// The number of keys to read in this step; -1 for all.
    package var keyCount: Int32
    /// The prefix and key after which to begin; in a result, the last ones read.
    package var key: Pair<String, String>

    package init(
        op: Op = .scrub, version: UInt64 = 0, result: ScrubResult = ScrubResult(), keyCount: Int32 = -1,
        key: Pair<String, String> = Pair("", "")
    ) {
        self.op = op
        self.version = version
        self.result = result
        self.keyCount = keyCount
        self.key = key
    }
}

extension MMonScrub {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        op = try decoder.operation()
        self.version = try decoder.decode("version")
        result = try decoder.decode("result")
        keyCount = try decoder.decode("num_keys")
        key = try decoder.decode("key")
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.integer(op.rawValue)
        encoder.integer(version)
        encoder.encode(result)
        encoder.integer(keyCount)
        encoder.encode(key)
        return Self.current
    }
}

extension MMonScrub: CustomStringConvertible {
    package var description: String {
        let found = op == .result ? " \(result)" : ""
        return "mon_scrub(\(op) v \(version)\(found) num_keys \(keyCount) key (\(key.first),\(key.second)))"
    }
}
