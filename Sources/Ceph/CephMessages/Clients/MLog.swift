import CephCluster
import CephEncoding

/// Entries for the cluster log (src/messages/MLog.h).
package struct MLog: PaxosServiceMessage, Equatable {
    package static let type = MessageType.log
    package static let access = MessageAccess.anyone("log", .write)

    package var paxos: PaxosServiceHeader
    package var fsid: CephUUID
    package var entries: [LogEntry]

    package init(
        paxos: PaxosServiceHeader = PaxosServiceHeader(), fsid: CephUUID = .zero, entries: [LogEntry] = []
    ) {
        self.paxos = paxos
        self.fsid = fsid
        self.entries = entries
    }
}

extension MLog {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        paxos = try PaxosServiceHeader(from: &decoder)
        fsid = try decoder.decode("fsid")
        entries = try decoder.decode("entries")
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.encode(paxos)
        encoder.encode(fsid)
        encoder.encode(entries)
        return Self.current
    }
}

extension MLog: CustomStringConvertible {
    package var description: String {
        guard let first = entries.first else { return "log()" }
        return "log(\(entries.count) entries from seq \(first.sequence) at \(first.stamp))"
    }
}
