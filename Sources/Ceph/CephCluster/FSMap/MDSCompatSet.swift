// The features that a file system may require of its MDS daemons (src/mds/MDSMap.h).

import CephEncoding

extension CompatSet.Feature {
    public static let mdsBase = Self(1, "base v0.20")
    public static let mdsClientRanges = Self(2, "client writeable ranges")
    public static let mdsFileLayout = Self(3, "default file layouts on dirs")
    public static let mdsDirInode = Self(4, "dir inode in separate object")
    public static let mdsEncoding = Self(5, "mds uses versioned encoding")
    public static let mdsOMapDirFrag = Self(6, "dirfrag is stored in omap")
    public static let mdsInline = Self(7, "mds uses inline data")
    public static let mdsNoAnchor = Self(8, "no anchor table")
    public static let mdsFileLayout2 = Self(9, "file layout v2")
    public static let mdsSnapRealm2 = Self(10, "snaprealm v2")
    /// This feature and the next were added in 19.2.
    public static let mdsMinorLogSegments = Self(11, "minor log segments")
    public static let mdsQuiesceSubvolumes = Self(12, "quiesce subvolumes")
}

extension CompatSet {
    /// All features of a 16.2 MDS. Daemons up to 16.2.4 report none, and are assumed to have these.
    public static let mdsAll = CompatSet(incompat: [
        .mdsBase, .mdsClientRanges, .mdsFileLayout, .mdsDirInode, .mdsEncoding, .mdsOMapDirFrag,
        .mdsInline,
        .mdsNoAnchor, .mdsFileLayout2, .mdsSnapRealm2,
    ])

    /// The features that a new file system requires.
    public static let mdsDefault = CompatSet(incompat: [
        .mdsBase, .mdsClientRanges, .mdsFileLayout, .mdsDirInode, .mdsEncoding, .mdsOMapDirFrag,
        .mdsNoAnchor, .mdsFileLayout2, .mdsSnapRealm2,
    ])

    /// The features that a new file system requires in a cluster created at this release.
    public static func mdsDefault(at release: CephRelease) -> CompatSet {
        var set = mdsDefault
        guard release >= .squid else { return set }
        set.incompat.insert(.mdsMinorLogSegments)
        set.incompat.insert(.mdsQuiesceSubvolumes)
        return set
    }

    /// The features assumed for maps from before 0.20, which list none.
    public static let mdsBase = CompatSet(incompat: [.mdsBase])
}
