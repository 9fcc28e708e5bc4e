import CephCluster
import CephEncoding
import NIOCore

/// One step of an election (src/messages/MMonElection.h).
package struct MMonElection: CephMessage, Equatable {
    package static let type = MessageType.monElection
    package static let headVersion: UInt16 = 9
    package static let compatVersion: UInt16 = 5
    package static let access = MessageAccess.members

    package enum Op: Int32, CustomStringConvertible, Sendable {
        case propose = 1
        case ack = 2
        case nak = 3
        case victory = 4

        package var description: String {
            switch self {
            case .propose: "propose"
            case .ack: "ack"
            case .nak: "nak"
            case .victory: "victory"
            }
        }
    }

    package var fsid: CephUUID
    package var op: Op
    /// The election epoch: odd while electing, even afterwards.
    package var epoch: UInt32
    /// The sender's monmap, encoded with all features.
    package var monMap: ByteBuffer
    /// In ``Op/victory``: the ranks of the quorum.
    package var quorum: CephSet<Int32>
    /// The sender's feature bits or, in ``Op/victory``, the bits that all quorum members have.
    package var quorumFeatures: UInt64
    /// Ceph writes 0 here and in ``defunctTwo``, and reads neither.
    package var defunctOne: UInt64
    package var defunctTwo: UInt64
    /// In ``Op/nak``: the encoded features that the leader requires. In ``Op/victory``: the leader's commands. In
    /// ``Op/propose``, with the connectivity strategy: the candidate's scores at the start of the election.
    package var sharing: ByteBuffer
    package var monFeatures: MonFeatures
    /// In ``Op/ack``: the peon's metadata.
    package var metadata: CephMap<String, String>
    package var monRelease: CephRelease
    /// An encoded `ConnectionTracker` with the sender's connectivity scores.
    package var scoring: ByteBuffer
    /// The sender's election strategy.
    package var strategy: MonMap.ElectionStrategy

    package init(
        fsid: CephUUID = .zero, op: Op = .propose, epoch: UInt32 = 0, monMap: ByteBuffer = ByteBuffer(),
        quorum: CephSet<Int32> = [], quorumFeatures: UInt64 = 0, defunctOne: UInt64 = 0,
        defunctTwo: UInt64 = 0,
        sharing: ByteBuffer = ByteBuffer(), monFeatures: MonFeatures = [],
        metadata: CephMap<String, String> = [:],
        monRelease: CephRelease = .unknown, scoring: ByteBuffer = ByteBuffer(),
        strategy: MonMap.ElectionStrategy = .classic
    ) {
        self.fsid = fsid
        self.op = op
        self.epoch = epoch
        self.monMap = monMap
        self.quorum = quorum
        self.quorumFeatures = quorumFeatures
        self.defunctOne = defunctOne
        self.defunctTwo = defunctTwo
        self.sharing = sharing
        self.monFeatures = monFeatures
        self.metadata = metadata
        self.monRelease = monRelease
        self.scoring = scoring
        self.strategy = strategy
    }
}

extension MMonElection {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        fsid = try decoder.decode("fsid")
        op = try decoder.operation()
        epoch = try decoder.decode("epoch")
        monMap = try decoder.decode("monmap_bl")
        quorum = try decoder.decode("quorum")
        quorumFeatures = version >= 3 ? try decoder.decode("quorum_features") : 0
        defunctOne = version >= 4 ? try decoder.decode("defunct_one") : 0
        defunctTwo = version >= 4 ? try decoder.decode("defunct_two") : 0
        sharing = version >= 5 ? try decoder.decode("sharing_bl") : ByteBuffer()
        monFeatures = version >= 6 ? try decoder.decode("mon_features") : []
        metadata = version >= 7 ? try decoder.decode("metadata") : [:]
        monRelease = version >= 8 ? try decoder.decode("mon_release") : monFeatures.impliedRelease
        scoring = version >= 9 ? try decoder.decode("scoring_bl") : ByteBuffer()
        strategy = version >= 9 ? MonMap.ElectionStrategy(rawValue: try decoder.decode("strategy")) : .classic
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.encode(fsid)
        encoder.integer(op.rawValue)
        encoder.integer(epoch)
        // Every peer that can decode the full encoding gets it, whichever messenger protocol it uses.
        encoder.monMap(monMap, unless: [.monNames, .monEnc, .serverNautilus])
        encoder.encode(quorum)
        encoder.integer(quorumFeatures)
        encoder.integer(defunctOne)
        encoder.integer(defunctTwo)
        encoder.encode(sharing)
        encoder.encode(monFeatures)
        encoder.encode(metadata)
        encoder.encode(monRelease)
        encoder.encode(scoring)
        encoder.integer(strategy.rawValue)
        return Self.current
    }
}

extension MMonElection: CustomStringConvertible {
    package var description: String { "election(\(fsid) \(op) rel \(monRelease.rawValue) e\(epoch))" }
}
