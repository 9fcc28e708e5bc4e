import CephEncoding
import NIOCore

/// The manager's instructions to a daemon on what to report (src/messages/MMgrConfigure.h).
package struct MMgrConfigure: CephMessage, Equatable {
    package static let type = MessageType.mgrConfigure
    package static let headVersion: UInt16 = 4
    package static let compatVersion: UInt16 = 1
    package static let access = MessageAccess.nobody

    /// The encoding of ``queries`` with no queries and no metric configuration.
    package static let noQueries = ByteBuffer(repeating: 0, count: 5)

    /// Seconds between reports; 0 for none.
    package var statsPeriod: UInt32
    /// The lowest priority of perf counter to report.
    package var statsThreshold: UInt32
    /// Additional requests for OSDs and MDS daemons, left undecoded: perf queries (a std::map) and metric
    /// configuration (a std::optional).
    package var queries: ByteBuffer

    package init(
        statsPeriod: UInt32 = 0, statsThreshold: UInt32 = 0, queries: ByteBuffer = MMgrConfigure.noQueries
    ) {
        self.statsPeriod = statsPeriod
        self.statsThreshold = statsThreshold
        self.queries = queries
    }
}

extension MMgrConfigure {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        statsPeriod = try decoder.decode("stats_period")
        statsThreshold = version >= 2 ? try decoder.decode("stats_threshold") : 0
        queries = decoder.rest()
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.integer(statsPeriod)
        encoder.integer(statsThreshold)
        encoder.raw(queries)
        return Self.current
    }
}

extension MMgrConfigure: CustomStringConvertible {
    package var description: String { "mgrconfigure(period=\(statsPeriod), threshold=\(statsThreshold))" }
}
