import CephEncoding

/// Corpus objects and fields that cannot match, each with the reason. Each family of record types has its own
/// file.
struct CorpusExceptions {
    /// Objects (`VERSION/TYPE/HASH`) that Ceph's own decoder refuses too.
    var undecodable: [String: String] = [:]
    /// Objects of 16.2 that were not written with 16.2's own feature bits, or by other means.
    var notReencoded: [String: String] = [:]
    /// By `VERSION/TYPE`: objects that an early build wrote in the previous release's encoding, with the
    /// reason.
    var earlier: [String: (release: CephRelease, reason: String)] = [:]
    /// By type: a substring of a difference, and the reason why 16.2 differs there from 14.2, which made the
    /// dumps.
    var renamed: [String: [String: String]] = [:]

    private static let families: [CorpusExceptions] = [
        .osdMap, .crush, .cluster, .pgMap, .auth, .log,
    ]

    static let undecodable = families.reduce(into: [:]) { $0.merge($1.undecodable) { one, _ in one } }
    static let earlier = families.reduce(into: [:]) { $0.merge($1.earlier) { one, _ in one } }
    static let notReencoded = families.reduce(into: [:]) { $0.merge($1.notReencoded) { one, _ in one } }

    static func explanation(of difference: String, in type: String) -> String? {
        families.lazy.compactMap { $0.renamed[type]?.first { difference.contains($0.key) }?.value }.first
    }
}
