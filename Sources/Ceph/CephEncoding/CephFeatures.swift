/// The feature bits that two Ceph programs exchange, and that select older encodings of records.
///
/// Ceph ran out of bits and reuses retired ones. A reused bit counts only together with the marker bits of
/// its incarnation (src/include/ceph_features.h; `HAVE_FEATURE` tests the entire mask).
public struct CephFeatures: OptionSet, Hashable, Sendable {
    public let rawValue: UInt64

    public init(rawValue: UInt64) { self.rawValue = rawValue }

    private init(bit: UInt64, incarnation: Int = 1) {
        var mask: UInt64 = 1 << bit
        if incarnation >= 2 { mask |= 1 << 57 }
        if incarnation >= 3 { mask |= 1 << 28 }
        rawValue = mask
    }

    public static let serverNautilus = CephFeatures(bit: 2, incarnation: 3)
    public static let subscribe2 = CephFeatures(bit: 4)
    public static let monNames = CephFeatures(bit: 5)
    public static let reconnectSeq = CephFeatures(bit: 6)
    public static let pgID64 = CephFeatures(bit: 9)
    /// The peer asks again if a one-time subscription has brought only some of the osdmaps. Linux lacks this bit.
    public static let incSubOSDMap = CephFeatures(bit: 10)
    public static let pgPool3 = CephFeatures(bit: 11)
    public static let osdEnc = CephFeatures(bit: 13)
    public static let serverKraken = CephFeatures(bit: 14, incarnation: 2)
    public static let monEnc = CephFeatures(bit: 15)
    public static let serverOctopus = CephFeatures(bit: 16, incarnation: 3)
    public static let crushTunables = CephFeatures(bit: 18)
    public static let osdPGLogHardLimit = CephFeatures(bit: 19, incarnation: 2)
    public static let serverPacific = CephFeatures(bit: 20, incarnation: 3)
    public static let osdMapPGUpmap = CephFeatures(bit: 21, incarnation: 2)
    public static let serverLuminous = CephFeatures(bit: 21, incarnation: 2)
    public static let msgAuth = CephFeatures(bit: 23)
    public static let crushTunables2 = CephFeatures(bit: 25)
    public static let serverMimic = CephFeatures(bit: 28, incarnation: 2)
    public static let mdsEnc = CephFeatures(bit: 29)
    public static let osdHashPsPool = CephFeatures(bit: 30)
    /// Ceph 16.2 sets these bits too, using bit 31 for `MON_SINGLE_PAXOS`. The feature is therefore
    /// meaningful only if the peer is known to be Quincy or later.
    public static let serverReef = CephFeatures(bit: 31, incarnation: 3)
    public static let stretchMode = CephFeatures(bit: 32, incarnation: 3)
    public static let serverQuincy = CephFeatures(bit: 33, incarnation: 3)
    package static let rangeBlocklist = CephFeatures(bit: 34, incarnation: 3)
    public static let osdCachePool = CephFeatures(bit: 35)
    public static let crushV2 = CephFeatures(bit: 36)
    public static let crushMSR = CephFeatures(bit: 38, incarnation: 2)
    public static let osdMapEnc = CephFeatures(bit: 39)
    public static let crushTunables3 = CephFeatures(bit: 41)
    public static let osdPrimaryAffinity = CephFeatures(bit: 41)
    public static let msgrKeepalive2 = CephFeatures(bit: 42)
    public static let osdPoolResend = CephFeatures(bit: 43)
    public static let nvmeofHA = CephFeatures(bit: 44, incarnation: 2)
    public static let crushV4 = CephFeatures(bit: 48)
    public static let serverSquid = CephFeatures(bit: 49, incarnation: 2)
    public static let serverTentacle = CephFeatures(bit: 50, incarnation: 2)
    public static let serverUmbrella = CephFeatures(bit: 52, incarnation: 2)
    public static let newOSDOpEncoding = CephFeatures(bit: 56)
    public static let serverJewel = CephFeatures(bit: 57)
    public static let crushTunables5 = CephFeatures(bit: 58)
    public static let msgAddr2 = CephFeatures(bit: 59)
    public static let osdRecoveryDeletes = CephFeatures(bit: 60)
    public static let cephxV2 = CephFeatures(bit: 61)

    /// The features that Ceph 16.2.15 announces (`ceph features`).
    public static let all = CephFeatures(rawValue: 0x3f01_cfbd_fffd_ffff)

    /// The features that Ceph 14.2.21 announces. A quorum of its monitors writes its store with these.
    public static let nautilus = CephFeatures(rawValue: 0x3ffd_dff8_ffec_ffff)

    /// The features that Ceph 18.2.7 announces.
    public static let reef = CephFeatures(rawValue: 0x3f01_cfbf_fffd_ffff)
    /// The features that Ceph 20.2.4 announces.
    public static let tentacle = CephFeatures(rawValue: 0x3f07_ffff_fffd_ffff)
    /// The features that Ceph 21.2.2 announces.
    public static let umbrella = tentacle.union(.serverUmbrella)

    /// The features that swift-ceph-mon announces. It supports the encodings of every release up to ``CephRelease/newest``.
    public static let own = umbrella

    /// The newest release whose encodings a peer with these features can decode; never older than Pacific.
    public var readableRelease: CephRelease {
        // Releases up to 16.2 set some of the later releases' bits with their earlier meaning.
        guard contains([.serverPacific, .serverQuincy]) else { return .pacific }
        let later: [(CephFeatures, CephRelease)] = [
            (.serverReef, .reef), (.serverSquid, .squid), (.serverTentacle, .tentacle),
            (.serverUmbrella, .umbrella),
        ]
        return later.prefix { contains($0.0) }.last?.1 ?? .quincy
    }

    /// The features that the programs of a release announce.
    public static func all(of release: CephRelease) -> CephFeatures {
        switch release {
        case ...CephRelease.nautilus: .nautilus
        case ...CephRelease.pacific: .all
        case .quincy: reef.subtracting(CephFeatures(bit: 31))
        case .reef: .reef
        case .squid:
            tentacle.subtracting([CephFeatures(bit: 44), CephFeatures(bit: 45), CephFeatures(bit: 50)])
        case .tentacle: .tentacle
        default: .umbrella
        }
    }

    /// Whether these are the feature bits of Ceph 14.2. They select the 14.2 encoding of records, for stores
    /// that a 14.2 monitor wrote.
    public var areNautilus: Bool { contains(.serverNautilus) && !contains(.serverOctopus) }
}
