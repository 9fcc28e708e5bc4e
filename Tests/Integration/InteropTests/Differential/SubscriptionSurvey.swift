import CephCluster
import CephEncoding
import CephMessages
import TestSupport

/// Lets every peer make every subscription and query at every monitor, without changing the store.
struct SubscriptionSurvey {
    /// The first version that a subscriber asks for.
    private enum Start: CaseIterable {
        case zero, trimmed, oldest, farBehind, current, next, ahead
    }

    /// The subscriptions, and the maps whose versions they count. A manager subscribes to digests only from 0. The
    /// digests come last, because they also follow health changes.
    private static let subscriptions: [(name: String, map: MapVersions.Map?)] = [
        ("monmap", .monmap), ("osdmap", .osdmap), ("osd_pg_creates", .osdmap), ("mdsmap", .fsmap),
        ("mdsmap.1", .fsmap), ("mdsmap.9", .fsmap), ("fsmap", .fsmap), ("fsmap.user", .fsmap),
        ("mgrmap", .mgrmap), ("servicemap", .servicemap), ("config", nil), ("log-info", .log),
        ("log-error", .log), ("kv:config/", .kv), ("kv:mgr/", .kv), ("NVMeofGw", nil), ("unknown", nil),
        ("mgrdigest", nil),
    ]

    private let monitor: ComparedMonitor
    private let versions: MapVersions
    private var transcript = Transcript()

    static func run(on monitor: ComparedMonitor) async throws -> Transcript {
        var survey = SubscriptionSurvey(monitor: monitor, versions: try await monitor.versions())
        for route in Route.allCases {
            try await survey.awaitPGCreates(at: route)
            for peer in try SimulatedPeer.all(at: monitor.release) where peer.routes.contains(route) {
                try await survey.query(as: peer, at: route)
                for start in Start.allCases {
                    for isOneTime in [false, true] {
                        try await survey.subscribe(peer, at: route, from: start, isOneTime: isOneTime)
                    }
                }
            }
        }
        return survey.transcript
    }

    /// Waits for the background job in which ceph-mon assigns new PGs to OSDs.
    private func awaitPGCreates(at route: Route) async throws {
        let osds = try SimulatedPeer.all(at: monitor.release).filter { $0.entity.type == .osd }
        for osd in osds.prefix(1) {
            try await monitor.withClient(of: osd, at: route) { client in
                try await monitor.wait(for: "requests to create PGs") {
                    client.subscribe(to: ["osd_pg_creates"], from: 0, isOneTime: false)
                    return try await client.messagesAfterRoundTrip().contains { $0.body is MOSDPGCreate2 }
                }
            }
        }
    }

    /// Makes the subscriptions in a new session, because a monitor remembers what it has sent to a session.
    private mutating func subscribe(
        _ peer: SimulatedPeer, at route: Route, from start: Start, isOneTime: Bool
    ) async throws {
        try await monitor.withClient(of: peer, at: route) { client in
            _ = try await client.messagesAfterRoundTrip()
            for (name, map) in Self.subscriptions where peer.maySubscribe(to: name, at: monitor.release) {
                guard let first = version(start, of: map), name != "mgrdigest" || first == 0 else { continue }
                client.subscribe(to: [name], from: first, isOneTime: isOneTime)
                let label = "\(peer.name) at \(route), \(name) \(isOneTime ? "once " : "")from \(start)"
                try await record(client, as: label)
            }
        }
    }

    private func version(_ start: Start, of map: MapVersions.Map?) -> UInt64? {
        guard let map else { return [Start.zero: 0, .trimmed: 1, .ahead: 1_000_000][start] }
        let newest = versions[map]
        switch start {
        case .zero: return 0
        case .trimmed: return 1
        case .oldest: return map == .osdmap ? versions.oldestOSDMap : nil
        case .farBehind: return newest > 45 ? newest - 45 : nil
        case .current: return newest
        case .next: return newest + 1
        case .ahead: return newest + 10
        }
    }

    private mutating func query(as peer: SimulatedPeer, at route: Route) async throws {
        try await monitor.withClient(of: peer, at: route) { client in
            try await record(client, as: "\(peer.name) at \(route), login")
            for (name, message, tid) in queries {
                client.send(message, tid: tid)
                try await record(client, as: "\(peer.name) at \(route), \(name)")
            }
        }
    }

    /// The queries, with the transaction ids that Ceph's programs give them.
    private var queries: [(name: String, message: any CephMessage, tid: UInt64)] {
        let (fsid, newest) = (ComparedMonitor.fsid, UInt32(clamping: versions[.osdmap]))
        let ranges: [(String, UInt32, UInt32)] = [
            ("trimmed", 1, UInt32(clamping: versions.oldestOSDMap) + 1), ("far behind", newest - 45, newest),
            ("ahead", newest, newest + 10),
        ]
        var queries: [(String, any CephMessage, UInt64)] = [
            ("get monmap", MMonGetMap(), 0), ("statfs", MStatfs(fsid: fsid), 1),
            ("pool stats", MGetPoolStats(fsid: fsid, pools: ["rbd", "missing"]), 1),
            ("purged snaps", MMonGetPurgedSnaps(start: 1, last: newest), 0),
        ]
        for map in ["osdmap", "mdsmap", "fsmap", "monmap", "unknown"] {
            queries.append(("version of \(map)", MMonGetVersion(handle: 1, what: map), 1))
        }
        for (name, first, last) in ranges {
            let incrementals = MMonGetOSDMap(incrementalFirst: first, incrementalLast: last)
            let full = MMonGetOSDMap(fullFirst: max(first, last > 2 ? last - 2 : 1), fullLast: last)
            queries += [("incrementals \(name)", incrementals, 0), ("full maps \(name)", full, 0)]
        }
        return queries
    }

    private mutating func record(_ client: DirectClient, as label: String) async throws {
        let messages = try await client.messagesAfterRoundTrip()
        transcript.add(messages.map { ReceivedMessage($0, naming: .absolute) }, to: label)
    }
}
