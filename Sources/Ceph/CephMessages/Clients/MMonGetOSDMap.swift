import CephCluster
import CephEncoding

/// Requests osdmaps that the sender lacks (src/messages/MMonGetOSDMap.h).
package struct MMonGetOSDMap: PaxosServiceMessage, Equatable {
    package static let type = MessageType.monGetOSDMap
    package static let access = MessageAccess.anyone("osd", .read)

    package var paxos: PaxosServiceHeader
    /// The first and last epochs of the full maps requested; 0 for none.
    package var fullFirst: UInt32
    package var fullLast: UInt32
    /// The first and last epochs of the incrementals requested; 0 for none.
    package var incrementalFirst: UInt32
    package var incrementalLast: UInt32

    package init(
        paxos: PaxosServiceHeader = PaxosServiceHeader(), fullFirst: UInt32 = 0, fullLast: UInt32 = 0,
        incrementalFirst: UInt32 = 0, incrementalLast: UInt32 = 0
    ) {
        self.paxos = paxos
        self.fullFirst = fullFirst
        self.fullLast = fullLast
        self.incrementalFirst = incrementalFirst
        self.incrementalLast = incrementalLast
    }
}

extension MMonGetOSDMap {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        paxos = try PaxosServiceHeader(from: &decoder)
        fullFirst = try decoder.decode("full_first")
        fullLast = try decoder.decode("full_last")
        incrementalFirst = try decoder.decode("inc_first")
        incrementalLast = try decoder.decode("inc_last")
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.encode(paxos)
        encoder.integer(fullFirst)
        encoder.integer(fullLast)
        encoder.integer(incrementalFirst)
        encoder.integer(incrementalLast)
        return Self.current
    }
}

extension MMonGetOSDMap: CustomStringConvertible {
    package var description: String {
        var text = "mon_get_osdmap("
        if fullFirst != 0 && fullLast != 0 { text += "full \(fullFirst)-\(fullLast)" }
        if incrementalFirst != 0 && incrementalLast != 0 {
            text += " inc\(incrementalFirst)-\(incrementalLast)"
        }
        return text + ")"
    }
}
