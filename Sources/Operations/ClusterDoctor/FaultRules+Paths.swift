import CephEncoding
import ClusterRecovery
import SystemSupport
import ToolAdvice

/// The rules for the network: between monitors by their own reports, and from this host by port probes.
extension FaultRules {
    var remotes: [ObservedMonitor] { monitors.filter { $0.local == nil && !cluster.isFormer($0) } }

    // MARK: Between monitors

    /// The pairs of monitors that both answer this host, but not each other.
    /// - Parameter explained: the monitors that have a finding, which explains their silence better.
    func brokenPaths(except explained: Set<Int>) -> [QuorumFinding] {
        let running = monitors.indices.filter { !explained.contains($0) && monitors[$0].report.status != nil }
        var named: Set<Set<Int>> = []
        // A monitor outside the quorum is named first.
        return running.sorted { !cluster.isInQuorum(monitors[$0]) && cluster.isInQuorum(monitors[$1]) }
            .compactMap { index in
                let peers = running.filter {
                    misses(monitors[index], monitors[$0]) && named.insert([index, $0]).inserted
                }
                guard !peers.isEmpty else { return nil }
                let (title, others) = (
                    monitors[index].title, peers.map { monitors[$0].title }.joined(separator: " and ")
                )
                return QuorumFinding(
                    .brokenPath,
                    "\(title) reports that it gets no answer from \(others), although all answer this host",
                    monitor: index, summary: "\(title) does not reach \(others)")
            }
    }

    private func misses(_ monitor: ObservedMonitor, _ peer: ObservedMonitor) -> Bool {
        // The scores of ceph-mon can be stale, so they only explain a quorum that is incomplete or unstable.
        let isSettled = [monitor, peer].allSatisfy { cluster.isInQuorum($0) && $0.isInSameElectionEpoch }
        guard !isSettled, let name = peer.report.status?.name, peer.earlier.status != nil else {
            return false
        }
        return monitor.earlier.unreached.contains(name) && monitor.report.unreached.contains(name)
    }

    // MARK: From this host

    /// A fault on the paths to all other monitors is probably at this end.
    var sharedPathFault: QuorumFinding? {
        let faults = remotes.compactMap(pathFault).filter {
            ![.notRunning, .unresponsive, .wrongAddress, .oneDirection].contains($0.cause)
        }
        let working = remotes.filter {
            pathFault(of: $0) == nil && !$0.addresses.contains { PortProbe($0).isLocal }
        }
        guard working.isEmpty, faults.count > 1, let first = faults.first,
            faults.allSatisfy({ $0.cause == first.cause })
        else { return nil }
        return QuorumFinding(
            first.cause,
            "\(first.evidence). The paths to \(faults.count) monitors fail alike; '\(ToolCommand.doctor)' on one of their hosts "
                + "shows whether this host or all of them are at fault",
            summary: "this host, or each of the other monitors, \(first.cause.text)")
    }

    func pathFault(of monitor: ObservedMonitor) -> QuorumFinding? {
        if let port = monitor.port(where: { $0 == .losesLargePackets }) {
            return QuorumFinding(
                .largePackets, "\(port) accepts a connection, but never acknowledges a packet of the full MTU"
            )
        }
        // mon_host may imply a port or a protocol that the monitor does not have.
        let expected = cluster.monmap?.mons.flatMap(\.addresses) ?? []
        let required = zip(monitor.addresses, monitor.ports).filter { address, _ in
            expected.contains { $0.socket == address.socket && $0.kind == address.kind }
        }
        if let fault = foreignAnswer(of: monitor, required) { return fault }
        guard let open = monitor.port(where: \.isConnected) else { return blockage(of: monitor) }
        if let blocked = required.first(where: { !$1.isConnected })?.0.socket {
            return QuorumFinding(.oneProtocol, "\(open) is open, but \(blocked) is not")
        }
        guard monitor.report.status == nil else { return nil }
        if monitor.report.wasConnected {
            return QuorumFinding(.unresponsive, "it accepts the key, but does not reply within 3 s")
        }
        guard !monitor.ports.contains(.open) else { return nil }
        return QuorumFinding(.unresponsive, "\(open) accepts connections, but sends no banner")
    }

    /// Explains a port at which another monitor, or another protocol, answers.
    /// - Parameter required: the results for the addresses that the monmap has.
    private func foreignAnswer(of monitor: ObservedMonitor, _ required: [(EntityAddress, PortProbe.Result)])
        -> QuorumFinding?
    {
        for case (let address, .announces(let other)) in zip(monitor.addresses, monitor.ports) {
            return QuorumFinding(
                .wrongAddress, "\(address.socket) leads to a monitor whose address is \(other)")
        }
        if let (address, _) = required.first(where: { $1 == .otherProtocol }) {
            return QuorumFinding(.wrongAddress, "\(address.socket) answers with a different protocol")
        }
        guard monitor.report.status == nil, !monitor.ports.contains(.open),
            let port = monitor.port(where: { $0 == .otherProtocol })
        else { return nil }
        return QuorumFinding(
            .wrongAddress, "\(port) answers with a different protocol",
            summary: "mon_host has a wrong port or protocol")
    }

    /// Explains a monitor that accepts no connection.
    private func blockage(of monitor: ObservedMonitor) -> QuorumFinding? {
        guard let port = monitor.addresses.first?.socket, !monitor.ports.isEmpty else { return nil }
        let isClosed = monitor.ports.allSatisfy { $0 == .closed }
        // Behind NAT, a host may be unable to reach its own public address.
        if let local = monitor.local, local.isRunning,
            local.isTranslated || isClosed || cluster.isInQuorum(monitor) && !monitor.listensAtOwnAddress
        {
            return nil
        }
        if cluster.isInQuorum(monitor) {
            return QuorumFinding(
                .oneDirection,
                "\(port) accepts no connection: it is blocked, or the monitor listens elsewhere, or has just failed"
            )
        }
        if isClosed || host.deployment == .rook && monitor.ports.contains(.rejected) {
            return absence(of: monitor, at: port)
        }
        if monitor.ports.contains(.filtered) {
            return QuorumFinding(.portFiltered, "the host answers pings, but \(port) does not answer")
        }
        guard !monitor.ports.allSatisfy({ $0 == .unreachable }) else {
            return QuorumFinding(.hostUnreachable, "neither \(port) nor a ping gets an answer")
        }
        return QuorumFinding(
            .portRejected,
            "\(port) gets an ICMP error, from a firewall or from Kubernetes for a service whose pod is down")
    }

    private func absence(of monitor: ObservedMonitor, at port: SocketAddress) -> QuorumFinding {
        guard host.wasSearched, monitor.local == nil, monitor.isAtThisHost else {
            return QuorumFinding(
                .notRunning,
                "\(port) refuses connections. A firewall or a monitor at another address would look the same; "
                    + "'\(ToolCommand.doctor)' on its host tells them apart")
        }
        return QuorumFinding(
            .notRunning,
            "this host has the address \(port), but no store was seen for it (\(storesNearby(monitor))). Either this "
                + "user may not read it, its disk is not mounted, or its own section or unit sets another mon_data"
        )
    }

    private func storesNearby(_ monitor: ObservedMonitor) -> String {
        let parent = FileSystem.parent(of: host.dataDirectory(of: monitor.name ?? "NAME"))
        do {
            let stores = try FileSystem.names(in: parent).filter {
                FileSystem.exists("\(parent)/\($0)/store.db")
            }
            return
                "stores visible in \(parent): \(stores.isEmpty ? "none" : stores.sorted().joined(separator: ", "))"
        } catch {
            return "\(error)"
        }
    }
}
