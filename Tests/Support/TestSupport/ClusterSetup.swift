/// The settings in which real clusters differ. ``DataCluster/init(_:originals:options:)`` starts such a cluster.
package struct ClusterSetup: Sendable, CustomStringConvertible {
    package enum Release: CaseIterable, Sendable { case pacific, reef, tentacle }
    /// The election strategy. Stretch mode implies `connectivity`.
    package enum Election: CaseIterable, Sendable { case classic, disallow, connectivity, stretch }
    package enum Protocols: CaseIterable, Sendable { case v1, v2, both }
    /// The connection mode of msgr v2.
    package enum Mode: CaseIterable, Sendable { case crc, secure }
    /// On-wire compression, which Ceph negotiates for connections with OSDs.
    package enum Compression: CaseIterable, Sendable { case plain, snappy }
    package enum Checksums: CaseIterable, Sendable { case sums, noSums }
    package enum Authentication: CaseIterable, Sendable { case noAuth, aes, aes256k }
    package enum Family: CaseIterable, Sendable { case ipv4, ipv6, dualStack }
    package enum Engine: CaseIterable, Sendable { case leveldb, rocksdb }
    /// The number of monitors.
    package enum Size: CaseIterable, Sendable { case three, five }

    package var release: Release
    package var election: Election
    package var protocols: Protocols
    package var mode: Mode
    package var compression: Compression
    package var checksums: Checksums
    package var authentication: Authentication
    package var family: Family
    package var engine: Engine
    package var size: Size

    package init(
        _ release: Release, _ election: Election = .classic, _ protocols: Protocols = .both,
        _ mode: Mode = .crc, _ compression: Compression = .plain, _ checksums: Checksums = .sums,
        _ authentication: Authentication = .aes, _ family: Family = .ipv4, _ engine: Engine = .rocksdb,
        _ size: Size = .three
    ) {
        (self.release, self.election, self.protocols, self.mode) = (release, election, protocols, mode)
        (self.compression, self.checksums, self.authentication) = (compression, checksums, authentication)
        (self.family, self.engine, self.size) = (family, engine, size)
    }

    /// The name of each setting's value. No two settings share a name.
    package var values: [String] { Mirror(reflecting: self).children.map { "\($0.value)" } }
    package var description: String { values.joined(separator: "-") }

    /// Whether Ceph supports this combination.
    package var isValid: Bool {
        if mode == .secure, protocols == .v1 || authentication == .noAuth { return false }
        if compression == .snappy, protocols == .v1 || release == .pacific { return false }
        if authentication == .aes256k, release != .tentacle { return false }
        // ceph-mon finds an OSD's site by an id that only msgr v2 transmits, and disconnects all other OSDs.
        if election == .stretch, protocols == .v1 { return false }
        return engine == .rocksdb || release == .pacific
    }

    /// The monitors' names in rank order.
    package var monitors: [String] { size == .three ? ["a", "b", "c"] : ["a", "b", "c", "d", "e"] }

    /// The root with the release's programs; nil for 16.2, which is installed on this host.
    func root() throws -> CephRoot? {
        guard release != .pacific else { return nil }
        guard let root = CephRoot.all.first(where: { $0.release == "\(release)" }) else {
            let variable = "CEPH_\(release)_ROOT".uppercased()
            throw OwnCluster.Failure(
                description: "cannot run \(release): set \(variable) (tools/dev/ceph-root) and run as root")
        }
        return root
    }

    /// A monitor's address vector on the loopback interface.
    func addresses(v2: UInt16, v1: UInt16) -> String {
        let hosts = (family == .ipv4 ? [] : ["[::1]"]) + (family == .ipv6 ? [] : ["127.0.0.1"])
        let all = hosts.flatMap { host in
            (protocols == .v1 ? [] : ["v2:\(host):\(v2)"]) + (protocols == .v2 ? [] : ["v1:\(host):\(v1)"])
        }
        return "[\(all.joined(separator: ","))]"
    }

    /// The messenger's options, as lines for `[global]`.
    var messengerOptions: String {
        let networks = (family == .ipv4 ? [] : ["::1/128"]) + (family == .ipv6 ? [] : ["127.0.0.0/8"])
        var lines = [
            "public_network = \(networks.joined(separator: ","))",
            "ms_bind_ipv4 = \(family != .ipv6)", "ms_bind_ipv6 = \(family != .ipv4)",
            "ms_bind_msgr1 = \(protocols != .v2)", "ms_bind_msgr2 = \(protocols != .v1)",
            "ms_crc_data = \(checksums == .sums)", "ms_crc_header = \(checksums == .sums)",
        ]
        for role in ["cluster", "service", "client"] {
            lines += ["ms_\(role)_mode = \(mode)", "ms_mon_\(role)_mode = \(mode)"]
        }
        if compression == .snappy {
            lines += [
                "ms_osd_compress_mode = force", "ms_osd_compress_min_size = 64", "ms_compress_secure = true",
            ]
        }
        // An OSD keeps the monitor that replies first, and must use its own site's. Unlike in a real stretch
        // cluster, that monitor is no nearer than the others here, and could lose every race.
        if election == .stretch { lines.append("mon_client_hunt_parallel = 1") }
        return lines.joined(separator: "\n")
    }

    /// The tools of 20.2 default to `aes256k`. Older tools have only `aes`, and no arguments to choose it.
    private var overridesCipher: Bool { release == .tentacle && authentication == .aes }

    var authtoolArguments: [String] { overridesCipher ? ["--key-type", "aes"] : [] }

    var monmaptoolArguments: [String] {
        guard overridesCipher else { return [] }
        return [
            "--auth-service-cipher", "aes", "--auth-allowed-ciphers", "aes", "--auth-preferred-cipher", "aes",
        ]
    }
}
