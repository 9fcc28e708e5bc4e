import CephCluster
import CephEncoding
import ClusterClient
import ConsensusTypes
import FoundationEssentials
import Messenger
import NIOCore

/// All that is known of one monitor.
struct ObservedMonitor: Sendable {
    /// The name from a local store or an authenticated monmap. Without it, the addresses are only those of `mon_host`.
    var name: String?
    var addresses: [EntityAddress]
    var local: LocalMonitor?
    /// The result for each address.
    var ports: [PortProbe.Result] = []
    var report = MonitorReport()
    /// The report of a few seconds before.
    var earlier = MonitorReport()
    /// Whether the monitor accepts this host's `mon.` key; nil if that is unknown.
    var acceptsKey: Bool?

    var isConnected: Bool { ports.contains(where: \.isConnected) }
    var title: String {
        name.map { "mon.\($0)" } ?? "the monitor at \(addresses.first?.socket.description ?? "-")"
    }

    var storeBytes: UInt64? { local?.storeBytes ?? report.storeBytes }

    var isAtThisHost: Bool { addresses.contains { PortProbe($0).isLocal } }
    /// Whether the monitor has seen no election between the two looks.
    var isInSameElectionEpoch: Bool { earlier.status?.electionEpoch == report.status?.electionEpoch }

    /// The state that the monitor reports; nil if it is unknown, or if another monitor has replied.
    var state: MemberState? {
        report.status.flatMap { name ?? $0.name == $0.name ? MemberState(rawValue: $0.state) : nil }
    }

    /// Whether a local process has a socket for one of the monitor's addresses. A blank IPv6 socket may serve IPv4 too.
    var listensAtOwnAddress: Bool {
        (local?.sockets ?? []).contains { own in
            addresses.map(\.socket).contains { wanted in
                let isServed = own.family == wanted.family || own.family != CephEncoding.SocketAddress.ipv4
                return own == wanted || own.isBlank && isServed && own.port == wanted.port
            }
        }
    }

    /// The first port with such a result.
    func port(where matches: (PortProbe.Result) -> Bool) -> CephEncoding.SocketAddress? {
        zip(addresses, ports).first { matches($1) }?.0.socket
    }

    /// Whether this is a monmap's member: by name, or by address if either has no name yet.
    func `is`(_ member: MemberList.Member) -> Bool {
        guard let name, !MonMap.isPlaceholder(member.name) else { return shares(member.addresses) }
        return name == member.name
    }

    func shares(_ others: [EntityAddress]) -> Bool {
        addresses.contains { own in others.contains { $0.socket == own.socket } }
    }
}

/// Contacts the monitors that the configuration, the local stores and authenticated monitors name, and nobody else.
struct MonitorSurvey: Sendable {
    private let host: HostFacts
    private let query: MonitorQuery
    private(set) var monitors: [ObservedMonitor] = []
    private(set) var health: QuorumReport?

    /// - Parameter isThorough: whether to look twice, four seconds apart, which shows rates and lasting states.
    init(_ host: HostFacts, isThorough: Bool) async {
        (self.host, query) = (host, MonitorQuery(configuration: host.client, isThorough: isThorough))
        for entry in host.client.monitors { add(entry.addresses) }
        for local in host.monitors where !local.addresses.isEmpty { add(local) }
        let identity = SyncIdentity(.doctor)
        defer { withExtendedLifetime(identity) {} }
        let credentials =
            isThorough
            ? host.monitorKey.map { MonitorQuery.Credentials.monitor($0, nonce: identity.nonce) } : nil
        let pause = Task { if isThorough { try? await Task.sleep(for: .seconds(4)) } }
        await observeAll(credentials)
        for member in knownMonMaps.flatMap(\.mons) where !MonMap.isPlaceholder(member.name) {
            add(member, isProbedAgain: isThorough)
        }
        for local in host.monitors where local.addresses.isEmpty { add(local) }
        await pause.value
        defer { identifyByReply() }
        guard isThorough else { return }
        let quorum = ClusterView(monitors, host).quorum
        async let report = QuorumReport.ask(quorum?.members ?? [], from: host)
        await observeAll(credentials)
        health = await report
    }

    /// A monitor may also reply at an address that the monmap lacks, as after a move. Its name then tells who it is.
    private mutating func identifyByReply() {
        guard let map = knownMonMaps.last else { return }
        for index in monitors.indices.reversed() where monitors[index].name == nil {
            guard let status = monitors[index].report.status, status.monmap.fsid == map.fsid,
                status.monmap.mons == map.mons, map.contains(status.name)
            else { continue }
            if monitors.contains(where: { $0.name == status.name }) {
                monitors.remove(at: index)
            } else {
                monitors[index].name = status.name
            }
        }
    }

    /// The authenticated monmaps of this cluster, and the local ones that are newer. The newest is last.
    private var knownMonMaps: [MemberList] {
        func isOwn(_ map: MemberList) -> Bool { host.fsid.map { "\($0)" == map.fsid } ?? true }
        let reported = monitors.filter(\.report.isAuthenticated).compactMap(\.report.status?.monmap).filter(
            isOwn)
        let newer = host.monitors.compactMap(\.monMap).filter { map in
            isOwn(map) && reported.allSatisfy { $0.epoch < map.epoch }
        }
        return (reported + newer).sorted { $0.epoch < $1.epoch }
    }

    /// For HOST:PORT, the configuration has one entry for each protocol that the port might use.
    private mutating func add(_ addresses: [EntityAddress]) {
        guard let index = monitors.firstIndex(where: { $0.shares(addresses) }) else {
            return monitors.append(ObservedMonitor(addresses: addresses))
        }
        monitors[index].addresses += addresses
    }

    private mutating func add(_ member: MemberList.Member, isProbedAgain: Bool = true) {
        guard !member.addresses.isEmpty else { return }
        guard
            let index = monitors.firstIndex(where: { $0.name == member.name })
                ?? monitors.firstIndex(where: { $0.is(member) })
        else {
            if isProbedAgain {
                monitors.append(ObservedMonitor(name: member.name, addresses: member.addresses))
            }
            return
        }
        monitors[index].name = member.name
        guard isProbedAgain else { return }
        monitors[index].addresses = member.addresses
        monitors.removeAll { $0.name == nil && $0.shares(member.addresses) }
    }

    private mutating func add(_ local: LocalMonitor) {
        add(MemberList.Member(name: local.name, addresses: local.addresses))
        // Without a readable store or a monmap that names it, the monitor is recognized by an address of this host.
        let index =
            monitors.firstIndex { $0.name == local.name }
            ?? monitors.firstIndex {
                $0.name == nil && $0.isAtThisHost && ($0.report.status?.name ?? local.name) == local.name
            }
        guard let index else {
            return monitors.append(ObservedMonitor(name: local.name, addresses: [], local: local))
        }
        (monitors[index].name, monitors[index].local) = (local.name, local)
    }

    private mutating func observeAll(_ credentials: MonitorQuery.Credentials?) async {
        monitors = await monitors.mapConcurrently { [self] in await observe($0, credentials) }
    }

    private func observe(_ known: ObservedMonitor, _ credentials: MonitorQuery.Credentials?) async
        -> ObservedMonitor
    {
        async let ports = known.addresses.mapConcurrently { address in
            await blocking(atMost: .milliseconds(3800)) { PortProbe(address).run() } ?? .silent
        }
        async let asClient = known.addresses.mapConcurrently { await query.ask([$0], as: .client) }
        async let status = host.ask(known.local, "mon_status")
        // The admin socket reports counters even while a slow disk holds up all messages.
        async let counters = host.ask(known.local, "perf dump").map { ($0, UTime.now.inSeconds) }
        var (monitor, asMonitor, local) = (known, MonitorReport(), MonitorReport())
        if let credentials, !known.addresses.isEmpty {
            asMonitor = await query.ask(known.addresses, as: credentials)
        }
        (local.status, local.isAuthenticated) = (
            await status.flatMap { try? JSONDecoder.forReplies.decode(MonitorStatus.self, from: $0) }, true
        )
        let reports = await ([asMonitor] + asClient + [local]).filter { $0.status != nil }
        (monitor.earlier, monitor.report, monitor.ports) = (
            known.report, reports.first(where: \.isAuthenticated) ?? reports.first ?? asMonitor,
            await ports
        )
        monitor.acceptsKey =
            asMonitor.status != nil ? true : asMonitor.isKeyRefused ? false : known.acceptsKey
        if let (json, time) = await counters { monitor.report.takeCounters(json, at: time) }
        return monitor
    }
}
