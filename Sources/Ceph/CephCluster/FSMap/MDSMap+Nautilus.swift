import CephEncoding

// The encoding of 14.2, for stores that a 14.2 monitor wrote. It has a minimum client release instead of
// required client features.

extension MDSMap {
    /// The value that 14.2 writes if no client release is required.
    static let anyClient = CephRelease(rawValue: 0xff)

    /// The client release to encode: the decoded one if it still matches the required features, or else the newest
    /// release that requires no more.
    var nautilusClient: CephRelease {
        if FSFeatures(release: minCompatClient) == requiredClientFeatures { return minCompatClient }
        let releases: [CephRelease] = [.octopus, .nautilus, .mimic, .luminous, .kraken, .jewel]
        let fitting = releases.first { FSFeatures(release: $0).isSubset(of: requiredClientFeatures) }
        return fitting ?? Self.anyClient
    }
}
