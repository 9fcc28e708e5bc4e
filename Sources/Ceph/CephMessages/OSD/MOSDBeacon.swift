import CephCluster
import CephEncoding
import CephPlacement

/// An OSD's periodic liveness report to the monitors, since Luminous (src/messages/MOSDBeacon.h).
package struct MOSDBeacon: PaxosServiceMessage, Equatable {
    package static let type = MessageType.osdBeacon
    package static let headVersion: UInt16 = 3
    package static let compatVersion: UInt16 = 1
    package static let access = MessageAccess.only(.osd, "osd", .execute)

    package var paxos: PaxosServiceHeader
    /// The PGs for which the OSD is primary.
    package var pgs: [PGID]
    /// The lowest `last_epoch_clean` of ``pgs``. These PGs no longer need older osdmaps.
    package var minLastEpochClean: UInt32
    package var lastPurgedSnapsScrub: UTime
    /// The interval between the OSD's beacons, in seconds.
    package var reportInterval: Int32

    package init(
        paxos: PaxosServiceHeader = PaxosServiceHeader(), pgs: [PGID] = [], minLastEpochClean: UInt32 = 0,
        lastPurgedSnapsScrub: UTime = .zero, reportInterval: Int32 = 0
    ) {
        self.paxos = paxos
        self.pgs = pgs
        self.minLastEpochClean = minLastEpochClean
        self.lastPurgedSnapsScrub = lastPurgedSnapsScrub
        self.reportInterval = reportInterval
    }
}

extension MOSDBeacon {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        paxos = try PaxosServiceHeader(from: &decoder)
        pgs = try decoder.decode("pgs")
        minLastEpochClean = try decoder.decode("min_last_epoch_clean")
        lastPurgedSnapsScrub = version >= 2 ? try decoder.decode("last_purged_snaps_scrub") : .zero
        reportInterval = version >= 3 ? try decoder.decode("osd_beacon_report_interval") : 0
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.encode(paxos)
        encoder.encode(pgs)
        encoder.integer(minLastEpochClean)
        encoder.encode(lastPurgedSnapsScrub)
        encoder.integer(reportInterval)
        return Self.current
    }
}

extension MOSDBeacon: CustomStringConvertible {
    package var description: String {
        "osd_beacon(pgs \(pgs.streamText) lec \(minLastEpochClean)"
            + " last_purged_snaps_scrub \(lastPurgedSnapsScrub)"
            + " osd_beacon_report_interval \(reportInterval) v\(paxos.version))"
    }
}
