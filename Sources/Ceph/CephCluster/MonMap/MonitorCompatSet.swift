import CephEncoding

// The features that a store may require of its monitor (`monitor/feature_set`; src/mon/Monitor.h).

extension CompatSet.Feature {
    public static let monInitial = Self(1, "initial feature set (~v.18)")
    public static let monSinglePaxos = Self(3, "single paxos with k/v store (v0.?)")
    public static let monErasureCodes = Self(4, "support erasure code pools")
    public static let monOSDMapEncoding = Self(5, "new-style osdmap encoding")
    public static let monErasureCodePlugins2 = Self(6, "support isa/lrc erasure code")
    public static let monErasureCodePlugins3 = Self(7, "support shec erasure code")
    public static let monKraken = Self(8, "support monmap features")
    public static let monLuminous = Self(9, "luminous ondisk layout")
    public static let monMimic = Self(10, "mimic ondisk layout")
    public static let monNautilus = Self(11, "nautilus ondisk layout")
    public static let monOctopus = Self(12, "octopus ondisk layout")
    public static let monPacific = Self(13, "pacific ondisk layout")
    public static let monQuincy = Self(14, "quincy ondisk layout")
    public static let monReef = Self(15, "reef ondisk layout")
    public static let monSquid = Self(16, "squid ondisk layout")
    public static let monTentacle = Self(17, "tentacle ondisk layout")
    public static let monUmbrella = Self(18, "umbrella ondisk layout")
    public static let monCephXAES256K = Self(31, "cephx auth aes256k")
    public static let monNVMeofBeaconDiff = Self(32, "nvmeof beacon diff")
}

extension CompatSet {
    /// The features that a new store requires.
    public static let monitorInitial = CompatSet(incompat: [.monInitial, .monSinglePaxos])

    /// The store features that a 16.2 monitor supports.
    public static let monitorSupported = CompatSet(incompat: [
        .monInitial, .monSinglePaxos, .monErasureCodes, .monOSDMapEncoding, .monErasureCodePlugins2,
        .monErasureCodePlugins3, .monKraken, .monLuminous, .monMimic, .monNautilus, .monOctopus,
        .monPacific,
    ])

    /// The features added by releases after 16.2.
    private static let additions: [(CephRelease, [Feature])] = [
        (.quincy, [.monQuincy]), (.reef, [.monReef]), (.squid, [.monSquid]),
        (.tentacle, [.monTentacle, .monCephXAES256K, .monNVMeofBeaconDiff]), (.umbrella, [.monUmbrella]),
    ]

    /// The store features that a release's monitor supports, from 16.2 on.
    public static func monitorSupported(by release: CephRelease) -> CompatSet {
        var set = monitorSupported
        for feature in additions.filter({ $0.0 <= release }).flatMap(\.1) {
            set.incompat.insert(feature)
        }
        return set
    }
}
