import CephCluster
import CephCommon
import CephEncoding
import CephPlacement
import NIOCore

/// The manager's summary of the cluster's statistics (src/messages/MMonMgrReport.h). The data segment is an
/// encoded `PGMapDigest`.
package struct MMonMgrReport: PaxosServiceMessage, Equatable {
    package static let type = MessageType.monMgrReport
    package static let headVersion: UInt16 = 3
    package static let compatVersion: UInt16 = 1
    package static let access = MessageAccess.only(.mgr, "mgr", .execute)

    package var paxos: PaxosServiceHeader
    package var healthChecks: HealthCheckMap
    /// An encoded `ServiceMap`.
    package var serviceMap: ByteBuffer
    package var progressEvents: CephMap<String, ProgressEvent>
    /// The global id of the reporting manager.
    package var gid: UInt64
    /// An encoded `PGMapDigest`.
    package var data: ByteBuffer

    package init(
        paxos: PaxosServiceHeader = PaxosServiceHeader(), healthChecks: HealthCheckMap = HealthCheckMap(),
        serviceMap: ByteBuffer = ByteBuffer(), progressEvents: CephMap<String, ProgressEvent> = [:],
        gid: UInt64 = 0, data: ByteBuffer = ByteBuffer()
    ) {
        self.paxos = paxos
        self.healthChecks = healthChecks
        self.serviceMap = serviceMap
        self.progressEvents = progressEvents
        self.gid = gid
        self.data = data
    }
}

extension MMonMgrReport {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        paxos = try PaxosServiceHeader(from: &decoder)
        healthChecks = try decoder.decode("health_checks")
        serviceMap = try decoder.decode("service_map_bl")
        progressEvents = version >= 2 ? try decoder.decode("progress_events") : [:]
        gid = version >= 3 ? try decoder.decode("gid") : 0
        data = ByteBuffer()
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.encode(paxos)
        encoder.record(healthChecks)
        encoder.encode(serviceMap)
        encoder.record(progressEvents)
        encoder.integer(gid)
        return Self.current
    }
}

extension MMonMgrReport: CustomStringConvertible {
    package var description: String {
        "monmgrreport(gid \(gid), \(healthChecks.checks.count) checks, \(progressEvents.count) progress events)"
    }
}
