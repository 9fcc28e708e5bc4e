import CephCluster
import CephEncoding

/// The usage of the sender's data directory, sent by monitors before Luminous (src/messages/MMonHealth.h).
package struct MMonHealth: CephMessage, Equatable {
    package static let type = MessageType.monHealth
    package static let access = MessageAccess.nobody

    package var epoch: UInt32
    package var round: UInt64
    package var serviceType: Int32
    package var serviceOp: Int32
    package var dataStats: DataStats

    package init(
        epoch: UInt32 = 0, round: UInt64 = 0, serviceType: Int32 = 0, serviceOp: Int32 = 0,
        dataStats: DataStats = DataStats()
    ) {
        self.epoch = epoch
        self.round = round
        self.serviceType = serviceType
        self.serviceOp = serviceOp
        self.dataStats = dataStats
    }
}

extension MMonHealth {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        epoch = try decoder.decode("epoch")
        round = try decoder.decode("round")
        serviceType = try decoder.decode("service_type")
        serviceOp = try decoder.decode("service_op")
        dataStats = try decoder.decode("data_stats")
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.integer(epoch)
        encoder.integer(round)
        encoder.integer(serviceType)
        encoder.integer(serviceOp)
        encoder.encode(dataStats)
        return Self.current
    }
}

extension MMonHealth: CustomStringConvertible {
    package var description: String { "mon_health( e \(epoch) r \(round) )" }
}
