import CephEncoding
import FoundationEssentials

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

    func shares(_ others: [EntityAddress]) -> Bool {
        addresses.contains { own in others.contains { $0.socket == own.socket } }
    }
}

/// Contacts the monitors that the configuration, the local stores and authenticated monitors name, and nobody else.
struct MonitorSurvey: Sendable {
    private let host: HostFacts
    private let query: MonitorQuery
    private(set) var monitors: [ObservedMonitor] = []

    /// - Parameter isThorough: whether to look twice, four seconds apart, which shows rates and lasting states.
    init(_ host: HostFacts, isThorough: Bool) async {
        (self.host, query) = (host, MonitorQuery(configuration: host.client, isThorough: isThorough))
        for entry in host.client.monitors { add(nil, entry.addresses) }
        for local in host.monitors { add(local) }
        let identity = SyncIdentity(.doctor)
        defer { withExtendedLifetime(identity) {} }
        let credentials =
            isThorough
            ? host.monitorKey.map { MonitorQuery.Credentials.monitor($0, nonce: identity.nonce) } : nil
        let pause = Task { if isThorough { try? await Task.sleep(for: .seconds(4)) } }
        await observeAll(credentials)
        let maps = monitors.filter(\.report.isAuthenticated).compactMap(\.report.status?.monmap).filter {
            isOwn($0.fsid)
        }
        for member in maps.sorted(by: { $0.epoch < $1.epoch }).flatMap(\.mons) {
            add(member.name, member.addresses, isProbedAgain: isThorough)
        }
        for (name, info) in host.monitors.compactMap(\.monMap).filter({ maps.isEmpty && isOwn("\($0.fsid)") })
            .flatMap(\.monitors)
        {
            add(name, info.publicAddresses.addresses.filter { !$0.socket.isBlank })
        }
        await pause.value
        if isThorough { await observeAll(credentials) }
    }

    private func isOwn(_ fsid: String) -> Bool { host.fsid.map { "\($0)" == fsid } ?? true }

    private mutating func add(_ name: String?, _ addresses: [EntityAddress], isProbedAgain: Bool = true) {
        guard !addresses.isEmpty else { return }
        guard let index = monitors.firstIndex(where: { $0.shares(addresses) }) else {
            if isProbedAgain { monitors.append(ObservedMonitor(name: name, addresses: addresses)) }
            return
        }
        // For HOST:PORT, the configuration has one entry for each protocol that the port might use.
        guard let name else {
            monitors[index].addresses += addresses
            return
        }
        monitors[index].name = name
        guard isProbedAgain else { return }
        monitors[index].addresses = addresses
        monitors.removeAll { $0.name == nil && $0.shares(addresses) }
    }

    private mutating func add(_ local: LocalMonitor) {
        add(local.name, local.addresses)
        // Without a readable store, the monitor is recognized by an address of this host.
        let index = monitors.firstIndex {
            local.monMap == nil
                ? $0.name == nil && $0.addresses.contains { PortProbe($0).isLocal }
                : $0.shares(local.addresses)
        }
        if let index { (monitors[index].name, monitors[index].local) = (local.name, local) }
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
        async let counters = host.ask(known.local, "perf dump").map { ($0, MonitorQuery.now) }
        var (monitor, asMonitor, local) = (known, MonitorReport(), MonitorReport())
        if let credentials { asMonitor = await query.ask(known.addresses, as: credentials) }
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
