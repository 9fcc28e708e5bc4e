import CephEncoding
import NIOCore

/// A probe for other monitors, or the reply to one. A monitor probes before it joins a quorum or calls an
/// election (src/messages/MMonProbe.h).
package struct MMonProbe: CephMessage, Equatable {
    package static let type = MessageType.monProbe
    package static let headVersion: UInt16 = 8
    package static let compatVersion: UInt16 = 5
    package static let access = MessageAccess.monitors

    package enum Op: Int32, CustomStringConvertible, Sendable {
        case probe = 1
        case reply = 2
        case slurp = 3
        case slurpLatest = 4
        case data = 5
        case missingFeatures = 6

        package var description: String {
            switch self {
            case .probe: "probe"
            case .reply: "reply"
            case .slurp: "slurp"
            case .slurpLatest: "slurp_latest"
            case .data: "data"
            case .missingFeatures: "missing_features"
            }
        }
    }

    package var fsid: CephUUID
    package var op: Op
    /// The sender's name in the monmap.
    package var name: String
    /// In ``Op/reply``: the ranks of the sender's quorum, if it is in one.
    package var quorum: CephSet<Int32>
    /// In ``Op/reply``: the sender's monmap, encoded with all features.
    package var monMap: ByteBuffer
    /// Whether the sender was ever in a quorum.
    package var hasEverJoined: Bool
    package var paxosFirstVersion: UInt64
    package var paxosLastVersion: UInt64
    /// The feature bits that a monitor needs to join the sender's quorum.
    package var requiredFeatures: UInt64
    package var monRelease: CephRelease
    /// The leader's rank; -1 if there is no leader.
    package var leader: Int32

    package init(
        fsid: CephUUID = .zero, op: Op = .probe, name: String = "", quorum: CephSet<Int32> = [],
        monMap: ByteBuffer = ByteBuffer(), hasEverJoined: Bool = false, paxosFirstVersion: UInt64 = 0,
        paxosLastVersion: UInt64 = 0, requiredFeatures: UInt64 = 0, monRelease: CephRelease = .unknown,
        leader: Int32 = -1
    ) {
        self.fsid = fsid
        self.op = op
        self.name = name
        self.quorum = quorum
        self.monMap = monMap
        self.hasEverJoined = hasEverJoined
        self.paxosFirstVersion = paxosFirstVersion
        self.paxosLastVersion = paxosLastVersion
        self.requiredFeatures = requiredFeatures
        self.monRelease = monRelease
        self.leader = leader
    }
}

extension MMonProbe {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        try decoder.require(version, atLeast: 5)
        fsid = try decoder.decode("fsid")
        op = try decoder.operation()
        name = try decoder.decode("name")
        quorum = try decoder.decode("quorum")
        monMap = try decoder.decode("monmap_bl")
        hasEverJoined = try decoder.decode("has_ever_joined")
        paxosFirstVersion = try decoder.decode("paxos_first_version")
        paxosLastVersion = try decoder.decode("paxos_last_version")
        requiredFeatures = version >= 6 ? try decoder.decode("required_features") : 0
        monRelease = version >= 7 ? try decoder.decode("mon_release") : .unknown
        leader = version >= 8 ? try decoder.decode("leader") : quorum.first ?? -1
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.encode(fsid)
        encoder.integer(op.rawValue)
        encoder.encode(name)
        encoder.encode(quorum)
        encoder.monMap(monMap)
        encoder.encode(hasEverJoined)
        encoder.integer(paxosFirstVersion)
        encoder.integer(paxosLastVersion)
        encoder.integer(requiredFeatures)
        encoder.encode(monRelease)
        encoder.integer(leader)
        return Self.current
    }
}

extension MMonProbe: CustomStringConvertible {
    package var description: String {
        var text = "mon_probe(\(op) \(fsid) name \(name)"
        if !quorum.isEmpty { text += " quorum \(quorum.streamText)" }
        text += " leader \(leader)"
        if op == .reply { text += " paxos( fc \(paxosFirstVersion) lc \(paxosLastVersion) )" }
        if !hasEverJoined { text += " new" }
        if requiredFeatures != 0 { text += " required_features \(requiredFeatures)" }
        if monRelease != .unknown { text += " mon_release \(monRelease)" }
        return text + ")"
    }
}
