import CephCommon
import CephEncoding
import MonitorStore
import NIOCore

/// The checksums of the versions in a copy of a store. They show whether the copy continues an earlier one, without the
/// earlier one's contents, which the writer may be unable to decrypt.
struct VersionChecksums {
    /// The newest version of a service in a copy.
    struct Mark: Equatable, Sendable {
        var service: String
        var version: UInt64
        var checksum: UInt32
    }

    private static let services = [
        StorePrefix.paxos, StorePrefix.monMap, StorePrefix.osdMap, StorePrefix.log,
    ]
    /// Only an offline edit of the monmap writes this key.
    private static let editedMonMap = StoreKey(StorePrefix.monMap, "latest")

    private var checksums: [String: [UInt64: UInt32]] = [:]
    /// The checksum of the last offline edit of the monmap; 0 for none.
    private(set) var edit: UInt32 = 0

    mutating func add(_ key: StoreKey, _ value: ByteBuffer) {
        if key == Self.editedMonMap { edit = CRC32C.checksum(value, seed: 0) }
        guard Self.services.contains(key.prefix), let version = UInt64(key.key) else { return }
        checksums[key.prefix, default: [:]][version] = CRC32C.checksum(value, seed: 0)
    }

    subscript(service: String, version: UInt64) -> UInt32? { checksums[service]?[version] }

    /// - Parameter committed: the copy's last Paxos version. A later one is only a proposal.
    func marks(committed: UInt64) -> [Mark] {
        Self.services.compactMap { service in
            guard let version = service == StorePrefix.paxos ? committed : checksums[service]?.keys.max(),
                let checksum = self[service, version]
            else { return nil }
            return Mark(service: service, version: version, checksum: checksum)
        }
    }

    /// Whether this copy has each of an earlier copy's newest versions, or has trimmed it.
    ///
    /// Monmaps are never trimmed, and a recovery begins with a new one, so a missing monmap reveals a recovery however long
    /// ago the earlier copy was made.
    func continues(_ marks: [Mark], edit: UInt32) -> Bool {
        edit == self.edit
            && marks.allSatisfy { mark in
                if let checksum = self[mark.service, mark.version] { return checksum == mark.checksum }
                let oldest = checksums[mark.service]?.keys.min() ?? 0
                return mark.service != StorePrefix.monMap && oldest > mark.version
            }
    }
}

extension VersionChecksums.Mark: CephCodable {
    init(from decoder: inout CephDecoder) throws {
        service = try decoder.decode("service")
        version = try decoder.decode("version")
        checksum = try decoder.decode("checksum")
    }

    func encode(into encoder: inout CephEncoder) {
        encoder.encode(service)
        encoder.integer(version)
        encoder.integer(checksum)
    }
}
