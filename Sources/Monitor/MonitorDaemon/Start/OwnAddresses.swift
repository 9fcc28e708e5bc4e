import CephCluster
import CephEncoding
import Glibc
import Messenger
import Monitor

/// The addresses at which this monitor listens, and those that it announces (src/ceph_mon.cc,
/// src/common/pick_address.cc).
struct OwnAddresses: Equatable {
    /// The addresses that peers and clients connect to.
    var announced: EntityAddressVector
    /// The addresses to bind. They differ from the announced ones if something in between translates
    /// addresses (`public_bind_addr`).
    var bound: EntityAddressVector

    /// Takes the addresses from the monmap. If the monitor is not in it yet, they come from `public_addrv` or
    /// `public_addr`, from the host's address in `public_network`, or from the monitor's name in `mon_host`.
    init(_ configuration: DaemonConfiguration, monmap: MonMap) throws {
        if let info = monmap.monitors[configuration.id], !info.publicAddresses.front.socket.isBlank {
            announced = info.publicAddresses
        } else {
            announced = try Self.configured(configuration, monmap)
        }
        bound = try Self.bound(for: announced, configuration)
    }

    /// Finds the addresses of a loaded monitor, and sets them as its listening addresses.
    /// - Throws: ``UsageError`` if it has none, or was removed from the monmap.
    init(_ configuration: DaemonConfiguration, assigningTo monitor: Monitor) throws {
        let resolved = Result { try OwnAddresses(configuration, monmap: monitor.monmap) }
        monitor.listeningAddresses = (try? resolved.get().announced) ?? EntityAddressVector()
        // Check for removal first: a removed monitor may have no address, and that error would hide the cause.
        if let reason = monitor.removal { throw UsageError(reason) }
        self = try resolved.get()
    }

    /// The addresses to bind for those that are announced.
    static func bound(
        for announced: EntityAddressVector, _ configuration: DaemonConfiguration
    ) throws -> EntityAddressVector {
        try configuration.address(.public_bind_addr).map { addresses($0, for: announced) } ?? announced
    }

    /// The addresses to bind. Without a port, they get those of the announced ones.
    private static func addresses(
        _ bind: EntityAddress, for announced: EntityAddressVector
    ) -> EntityAddressVector {
        guard bind.socket.port == 0 else { return bind.asMonitors }
        return EntityAddressVector(
            announced.addresses.map { own in
                var copy = own
                copy.socket = bind.socket
                copy.socket.port = own.socket.port
                return copy
            })
    }

    private static func configured(
        _ configuration: DaemonConfiguration, _ monmap: MonMap
    ) throws -> EntityAddressVector {
        if let all = try configuration.addresses(.public_addrv) { return all }
        if let one = try configuration.publicAddress { return one.asMonitors }
        if let host = try PublicNetwork(configuration.options)?.pick(from: HostAddress.all()) {
            return EntityAddress(kind: .any, socket: host).asMonitors
        }
        let map = try InitialMonMap.fromHosts(configuration)
        // An address that belongs to another member is not this monitor's, even if it is on this host.
        let here = InitialMonMap.members(of: map, at: nil).filter { name in
            let taken = map.monitors[name]?.publicAddresses.addresses.compactMap(monmap.name(of:)) ?? []
            return taken.allSatisfy(MonMap.isPlaceholder)
        }
        let own = map.contains(configuration.id) ? configuration.id : here.count == 1 ? here[0] : nil
        let known = own ?? InitialMonMap.namesake(of: configuration.id, in: map, configuration.options)
        guard let known, let info = map.monitors[known] else {
            throw UsageError(
                "cannot determine the address of mon.\(configuration.id), which is not in the monmap yet: "
                    + "give --public-addr, or set public_network in ceph.conf")
        }
        return info.publicAddresses
    }
}

extension DaemonConfiguration {
    /// The value of an address vector option; nil if it is not set.
    func addresses(_ option: StringOption) throws -> EntityAddressVector? {
        guard case .addresses(let vector)? = options[option.rawValue] else { return nil }
        let set = vector.addresses.filter { $0.socket.family != 0 }
        return set.isEmpty ? nil : EntityAddressVector(set)
    }

    /// `public_addr`; nil if it is not set, or is the wildcard address, which no peer could reach.
    var publicAddress: EntityAddress? {
        get throws { try address(.public_addr).flatMap { $0.socket.host.allSatisfy { $0 == 0 } ? nil : $0 } }
    }

    func address(_ option: StringOption) throws -> EntityAddress? {
        guard case .address(let address)? = options[option.rawValue], address.socket.family != 0 else {
            return nil
        }
        return address
    }
}

/// An address of one of this host's interfaces.
struct HostAddress: Equatable {
    let interface: String
    let address: SocketAddress
    var isUp = true

    var isLoopback: Bool {
        address.family == SocketAddress.ipv4
            ? address.host.first == 127 : address.host.drop { $0 == 0 } == [1]
    }

    static func all() -> [HostAddress] {
        var first: UnsafeMutablePointer<ifaddrs>?
        guard getifaddrs(&first) == 0 else { return [] }
        defer { freeifaddrs(first) }
        return sequence(first: first) { $0?.pointee.ifa_next }.compactMap { entry in
            guard let entry, let address = entry.pointee.ifa_addr else { return nil }
            guard let host = NumericHost.text(address) else { return nil }
            // A link-local address is only valid with its interface, which a monmap cannot contain.
            guard !host.contains("%") else { return nil }
            return SocketAddress("\(host):0").map {
                HostAddress(
                    interface: String(cString: entry.pointee.ifa_name), address: $0,
                    isUp: entry.pointee.ifa_flags & UInt32(IFF_UP) != 0)
            }
        }
    }
}

/// `public_network`: the networks in which daemons reach each other.
struct PublicNetwork {
    private struct Network {
        var bytes: [UInt8]
        var length: Int
        var family: UInt16
    }
    private let text: String
    private let networks: [Network]
    private let interfaces: Set<String>
    private let takesIPv4: Bool
    private let takesIPv6: Bool

    /// Fails if `public_network` is not set.
    init?(_ options: MonitorOptions) throws {
        text = options.string(.public_network)
        func list(_ text: String) -> [String] {
            text.split(whereSeparator: { ", ;\t\n".contains($0) }).map(String.init)
        }
        interfaces = Set(list(options.string(.public_network_interface)))
        (takesIPv4, takesIPv6) = (options.bool(.ms_bind_ipv4), options.bool(.ms_bind_ipv6))
        let parts = list(text)
        guard !parts.isEmpty else { return nil }
        networks = try parts.map(Self.network)
    }

    private static func network(_ text: String) throws -> Network {
        let parts = text.split(separator: "/", maxSplits: 1)
        let host = parts.first.map(String.init) ?? ""
        guard parts.count == 2, let length = Int(parts[1]),
            let socket = SocketAddress(host.contains(":") ? "[\(host)]:0" : "\(host):0"),
            (0...socket.host.count * 8).contains(length)
        else { throw UsageError("public_network: '\(text)' is not a network such as 10.0.0.0/24") }
        return Network(bytes: socket.host, length: length, family: socket.family)
    }

    /// The best of the host's addresses in the networks. Among equal addresses, the first of the host counts.
    func pick(from addresses: [HostAddress]) throws -> SocketAddress {
        let candidates = addresses.filter { candidate in
            (interfaces.isEmpty || interfaces.contains(candidate.interface))
                && networks.contains { contains(candidate.address, $0) }
        }
        if let best = candidates.max(by: { grade($0) < grade($1) }) { return best.address }
        let family = takesIPv6 && !takesIPv4 ? "IPv6" : "IPv4"
        let restriction =
            interfaces.isEmpty ? "" : " interfaces '\(interfaces.sorted().joined(separator: ","))'"
        throw UsageError("unable to find any \(family) address in networks '\(text)'\(restriction)")
    }

    /// Prefers an interface that is up, then an address that other hosts can reach, then an enabled family. ceph-mon
    /// accepts either family, whatever `ms_bind_ipv4` and `ms_bind_ipv6` say.
    private func grade(_ candidate: HostAddress) -> Int {
        let isEnabled = candidate.address.family == SocketAddress.ipv4 ? takesIPv4 : takesIPv6
        return (candidate.isUp ? 4 : 0) + (candidate.isLoopback ? 0 : 2) + (isEnabled ? 1 : 0)
    }

    private func contains(_ address: SocketAddress, _ network: Network) -> Bool {
        guard address.family == network.family else { return false }
        let bytes = address.host
        return bytes.indices.allSatisfy { index in
            let bits = min(max(network.length - index * 8, 0), 8)
            let mask = UInt8(truncatingIfNeeded: 0xff00 >> bits)
            return bytes[index] & mask == network.bytes[index] & mask
        }
    }
}
