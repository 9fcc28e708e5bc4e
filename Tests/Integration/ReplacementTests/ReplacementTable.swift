import Foundation
import TestSupport

/// Cluster configurations that together contain every valid pair of values.
///
/// No shorter table exists. Each release needs a row for each of the four kinds of election. At 16.2 these rows must
/// use LevelDB, so RocksDB needs a fifth. At 20.2 they must use `aes256k`, so `aes` and no authentication need two more.
enum ReplacementTable {
    static let rows = ciRows + otherRows

    /// CI has only Ceph 16.2 and 20.2, and may lack IPv6.
    private static let ciRows: [ClusterSetup] = [
        .init(.tentacle, .stretch, .both, .secure, .plain, .sums, .aes256k, .ipv4, .rocksdb, .three),
        .init(.pacific, .classic, .both, .crc, .plain, .noSums, .aes, .ipv4, .leveldb, .three),
    ]

    private static let otherRows: [ClusterSetup] = [
        .init(.pacific, .connectivity, .v1, .crc, .plain, .sums, .aes, .ipv4, .rocksdb, .three),
        .init(.pacific, .connectivity, .v1, .crc, .plain, .noSums, .aes, .ipv6, .leveldb, .three),
        .init(.pacific, .disallow, .v2, .crc, .plain, .noSums, .noAuth, .dualStack, .leveldb, .five),
        .init(.pacific, .stretch, .v2, .secure, .plain, .sums, .aes, .ipv6, .leveldb, .three),
        .init(.reef, .classic, .v1, .crc, .plain, .sums, .noAuth, .dualStack, .rocksdb, .three),
        .init(.reef, .connectivity, .v2, .crc, .snappy, .noSums, .noAuth, .ipv6, .rocksdb, .three),
        .init(.reef, .disallow, .both, .secure, .snappy, .sums, .aes, .ipv6, .rocksdb, .five),
        .init(.reef, .stretch, .v2, .crc, .snappy, .noSums, .noAuth, .ipv4, .rocksdb, .five),
        .init(.tentacle, .classic, .v2, .secure, .snappy, .sums, .aes256k, .ipv6, .rocksdb, .five),
        .init(
            .tentacle, .connectivity, .both, .secure, .plain, .noSums, .aes256k, .dualStack, .rocksdb, .five),
        .init(.tentacle, .disallow, .v1, .crc, .plain, .sums, .aes, .dualStack, .rocksdb, .three),
        .init(.tentacle, .disallow, .v1, .crc, .plain, .noSums, .aes256k, .ipv4, .rocksdb, .five),
        .init(.tentacle, .stretch, .both, .crc, .snappy, .noSums, .noAuth, .dualStack, .rocksdb, .three),
    ]

    /// `all`, `ci`, or comma-separated parts of row names, such as `reef,pacific-stretch`.
    static let selection =
        ProcessInfo.processInfo.environment["REPLACEMENTS"] ?? (Tier.current == .all ? "all" : "ci")

    static var selectedRows: [ClusterSetup] {
        switch selection {
        case "all": rows
        case "ci": ciRows
        default:
            rows.filter { row in selection.split(separator: ",").contains { row.description.contains($0) } }
        }
    }
}
