import CephCluster
import CephEncoding

/// An MDS's periodic report of its state (src/messages/MMDSBeacon.h). The monitor acknowledges it with the
/// same message type. ``PaxosServiceHeader/version`` is the sender's map epoch.
package struct MMDSBeacon: PaxosServiceMessage, Equatable {
    package static let type = MessageType.mdsBeacon
    package static let headVersion: UInt16 = 8
    package static let compatVersion: UInt16 = 6
    package static let access = MessageAccess.only(.mds, "mds", .execute)

    package var paxos: PaxosServiceHeader
    package var fsid: CephUUID
    package var globalID: UInt64
    package var state: MDSState
    package var sequence: UInt64
    package var name: String
    /// The rank that a standby follows. Only MDS daemons before Nautilus set it.
    package var standbyForRank: Int32
    package var standbyForName: String
    package var compat: CompatSet
    package var health: MDSHealth
    /// The daemon's metadata, sent only in the `boot` state.
    package var systemInfo: CephMap<String, String>
    package var features: UInt64
    package var standbyForFSCID: Int32
    package var standbyReplay: Bool
    /// The file system that the MDS prefers to serve.
    package var fsName: String

    package init(
        paxos: PaxosServiceHeader = PaxosServiceHeader(), fsid: CephUUID = .zero, globalID: UInt64 = 0,
        state: MDSState = .boot, sequence: UInt64 = 0, name: String = "", standbyForRank: Int32 = -1,
        standbyForName: String = "", compat: CompatSet = CompatSet(), health: MDSHealth = MDSHealth(),
        systemInfo: CephMap<String, String> = [:], features: UInt64 = 0, standbyForFSCID: Int32 = -1,
        standbyReplay: Bool = false, fsName: String = ""
    ) {
        self.paxos = paxos
        self.fsid = fsid
        self.globalID = globalID
        self.state = state
        self.sequence = sequence
        self.name = name
        self.standbyForRank = standbyForRank
        self.standbyForName = standbyForName
        self.compat = compat
        self.health = health
        self.systemInfo = systemInfo
        self.features = features
        self.standbyForFSCID = standbyForFSCID
        self.standbyReplay = standbyReplay
        self.fsName = fsName
    }
}

extension MMDSBeacon {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        paxos = try PaxosServiceHeader(from: &decoder)
        fsid = try decoder.decode("fsid")
        globalID = try decoder.decode("global_id")
        state = try decoder.decode("state")
        sequence = try decoder.decode("seq")
        name = try decoder.decode("name")
        standbyForRank = try decoder.decode("standby_for_rank")
        standbyForName = try decoder.decode("standby_for_name")
        compat = version >= 2 ? try decoder.decode("compat") : CompatSet()
        health = version >= 3 ? try decoder.decode("health") : MDSHealth()
        systemInfo = version >= 4 && state == .boot ? try decoder.decode("sys_info") : [:]
        features = version >= 5 ? try decoder.decode("mds_features") : 0
        standbyForFSCID = version >= 6 ? try decoder.decode("standby_for_fscid") : -1
        standbyReplay = version >= 7 ? try decoder.decode("standby_replay") : false
        fsName = version >= 8 ? try decoder.decode("fs") : ""
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.encode(paxos)
        encoder.encode(fsid)
        encoder.integer(globalID)
        encoder.encode(state)
        encoder.integer(sequence)
        encoder.encode(name)
        encoder.integer(standbyForRank)
        encoder.encode(standbyForName)
        encoder.encode(compat)
        encoder.encode(health)
        if state == .boot { encoder.encode(systemInfo) }
        encoder.integer(features)
        encoder.integer(standbyForFSCID)
        encoder.encode(standbyReplay)
        encoder.encode(fsName)
        return Self.current
    }
}

extension MMDSBeacon: CustomStringConvertible {
    package var description: String {
        "mdsbeacon(\(globalID)/\(name) \(state) seq=\(sequence) v\(paxos.version))"
    }
}
