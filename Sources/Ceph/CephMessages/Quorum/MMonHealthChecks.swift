import CephCommon
import CephEncoding

/// A monitor's own health checks, reported to the leader (src/messages/MMonHealthChecks.h).
package struct MMonHealthChecks: PaxosServiceMessage, Equatable {
    package static let type = MessageType.monHealthChecks
    package static let access = MessageAccess.members

    package var paxos: PaxosServiceHeader
    package var healthChecks: HealthCheckMap

    package init(
        paxos: PaxosServiceHeader = PaxosServiceHeader(), healthChecks: HealthCheckMap = HealthCheckMap()
    ) {
        self.paxos = paxos
        self.healthChecks = healthChecks
    }
}

extension MMonHealthChecks {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        paxos = try PaxosServiceHeader(from: &decoder)
        healthChecks = try decoder.decode("health_checks")
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.encode(paxos)
        encoder.record(healthChecks)
        return Self.current
    }
}

extension MMonHealthChecks: CustomStringConvertible {
    package var description: String { "mon_health_checks(\(healthChecks.checks.count) checks)" }
}
