import CephCluster
import CephEncoding
import CephInstallation
import ClusterFounding
import Messenger
import Monitor
import MonitorServices
import MonitorStore
import NIOCore

/// The members in the first monmap of a new store.
enum InitialMonMap {
    /// Reads `--monmap FILE`, or else builds a map from `mon_host` and `mon_initial_members`, and adds this
    /// monitor.
    static func make(_ configuration: DaemonConfiguration) throws -> MonMap {
        var map = try given(configuration) ?? fromHosts(configuration)
        let fsid = configuration.options.fsid
        if !fsid.isZero { map.fsid = fsid }
        guard !map.fsid.isZero else {
            throw UsageError(
                "no cluster fsid given: pass --fsid (uuidgen generates a new one), or a monmap that has an fsid"
            )
        }
        try addOwnEntry(in: &map, configuration)
        // Tools write their own release into a new cluster's monmap, so that value does not restrict
        // `--release`.
        if let release = configuration.commandLine.release {
            guard map.isOfNewCluster || release >= map.minMonRelease else {
                throw UsageError("--release \(release): the monmap already requires \(map.minMonRelease)")
            }
            map.minMonRelease = release
        }
        return map
    }

    /// The release that the cluster gets from a given monmap; nil if there is none, or `--release` overrides it.
    static func releaseOfGivenMap(_ configuration: DaemonConfiguration) throws -> CephRelease? {
        guard let map = try given(configuration) else { return nil }
        return map.isOfNewCluster && configuration.commandLine.release != nil ? nil : map.release
    }

    /// The map of `--monmap FILE` or of the option `monmap`; nil without either.
    static func given(_ configuration: DaemonConfiguration) throws -> MonMap? {
        let path = configuration.commandLine.monMap ?? configuration.path(.monmap)
        guard !path.isEmpty else { return nil }
        let data = try Files.contents(of: path, for: "the monmap")
        do {
            return try CephDecoder.decode(MonMap.self, from: ByteBuffer(bytes: data), named: path)
        } catch {
            throw UsageError(
                "\(path) is not a monmap, or is corrupt; 'ceph mon getmap -o FILE' writes one (\(error))")
        }
    }

    /// The monitors that the configuration knows.
    static func fromHosts(_ configuration: DaemonConfiguration) throws -> MonMap {
        try MonMap(configured: configuration.options, file: configuration.file) {
            MonHost.discover(configuration.options, forNewCluster: true)
        }
    }

    /// The placeholder member at the same index as this monitor's name in `mon_initial_members`, if both
    /// lists have the same length. This is the fallback if the monitor does not know its own address.
    static func namesake(of id: String, in map: MonMap, _ options: MonitorOptions) -> String? {
        let names = options.string(.mon_initial_members).split { " ,;=\t".contains($0) }.map(String.init)
        guard names.count == map.count, let index = names.firstIndex(of: id) else { return nil }
        let member = MonMap.placeholder(index)
        return map.contains(member) ? member : nil
    }

    /// Gives this monitor's name to the member at its address, because a map built from addresses has no
    /// names. A monitor whose address is not in the map joins the others when it starts. It never replaces a
    /// member, not even the only one: it would then lead alone, as a second cluster with the same fsid.
    private static func addOwnEntry(in map: inout MonMap, _ configuration: DaemonConfiguration) throws {
        guard !map.contains(configuration.id) else { return }
        let given =
            try configuration.addresses(.public_addrv)
            ?? configuration.publicAddress?.asMonitors
        let here = members(of: map, at: given)
        let namesake = namesake(of: configuration.id, in: map, configuration.options)
        // Several monitors may share a host. `mon_initial_members` then identifies this one.
        let isNamed = namesake.map { here.contains($0) || (here.isEmpty && given == nil) } ?? false
        if let known = isNamed ? namesake : here.first {
            if MonMap.isPlaceholder(known) || given != nil { _ = map.rename(known, to: configuration.id) }
        } else if let given, map.count == 0 {
            _ = map.add(MonInfo(name: configuration.id, publicAddresses: given))
        }
        if map.count == 0 {
            throw UsageError("no monitor has an address: give --public-addr, mon_host, or a monmap")
        }
    }

    /// The members at the given addresses, or else at any address of this host. A port of 0 matches any port,
    /// and the protocol is ignored.
    static func members(of map: MonMap, at given: EntityAddressVector?) -> [String] {
        let sockets = given?.addresses.map(\.socket) ?? HostAddress.all().map(\.address)
        return map.ranks.filter { name in
            map.monitors[name]?.publicAddresses.addresses.contains { known in
                sockets.contains { socket in
                    (socket.port == 0 || known.socket.port == socket.port) && known.socket.host == socket.host
                }
            } ?? false
        }
    }
}

extension DaemonConfiguration {
    /// The monmap with which this monitor starts on a store, on this host.
    func monMapAtStart(on store: any KeyValueReader) throws -> MonMap {
        try MonMap.atStart(on: store, installed: installed.daemonVersion, keyring: monitorKeyring)
    }
}

extension MonMap {
    /// Whether a tool made this map, and no quorum has committed it.
    var isOfNewCluster: Bool { epoch == 0 && persistentFeatures.isEmpty }
}
