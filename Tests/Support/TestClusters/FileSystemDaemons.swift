import CephCluster
import CephCommands
import CephEncoding
import CephMessages
import Consensus
import ConsensusTypes
import MonitorServices
import Testing

/// A monitor with pools, and simulated MDS daemons.
package struct FileSystemDaemons<Host: SteppedMonitor> {
    package let monitor: Host
    package let environment: SteppedEnvironment
    package var osdMaps: OSDMapService { monitor.services.osdMaps }
    package var service: MDSMapService { monitor.services.fileSystems }
    package var map: FSMap { service.map }

    package init(settings: [String: String] = [:], release: CephRelease = .unknown) throws {
        (monitor, environment) = try Host.newCluster(
            options: MonitorOptions(settings), release: release)
        for name in ["m", "d", "d2"] { try newPool(name) }
        try monitor.run("osd erasure-code-profile set", ["name": "k2", "profile": .strings(["k=2", "m=1"])])
        for name in ["ec", "ecow"] {
            try newPool(name, ["pool_type": "erasure", "erasure_code_profile": "k2"])
        }
        try monitor.run("osd pool set", ["pool": "ecow", "var": "allow_ec_overwrites", "val": "true"])
        for name in ["r", "app", "snap", "base", "tier", "bulk"] { try newPool(name) }
        try monitor.run("osd pool application enable", ["pool": "app", "app": "rbd"])
        try monitor.run("osd pool mksnap", ["pool": "snap", "snap": "s"])
        try monitor.run("osd tier add", ["pool": "base", "tierpool": "tier"])
        try monitor.run("osd pool set", ["pool": "bulk", "var": "bulk", "val": "true"])
    }

    private func newPool(_ name: String, _ arguments: [String: CommandValue] = [:]) throws {
        let both = arguments.merging(["pool": .string(name), "pg_num": .int(8)]) { $1 }
        try monitor.run("osd pool create", both)
    }

    @discardableResult
    package func ask(_ prefix: String, _ arguments: [String: CommandValue] = [:]) throws -> CommandReply {
        try monitor.ask(prefix, arguments)
    }

    /// Opens an MDS's session.
    package func server(_ number: UInt64, caps: String = "allow *") throws -> Session {
        let port = 6800 + number
        let addresses = try #require(
            EntityAddressVector("[v2:127.0.0.1:\(port)/\(number),v1:127.0.0.1:\(port + 1)/\(number)]"))
        let session = Session(
            connection: ConnectionID(number), name: EntityName(.mds, -1), addresses: addresses)
        session.authName = AuthEntityName(.mds, "s\(number)")
        session.caps = try MonCap(caps)
        session.isAuthenticated = true
        monitor.sessionOpened(session)
        return session
    }

    /// Sends a beacon and advances the clock.
    /// - Parameter epoch: the epoch that the MDS has seen; nil for the current one.
    package func beacon(
        _ session: Session, _ state: MDSState, name: String? = nil, health: [MDSHealth.Metric] = [],
        fs: String = "", epoch: UInt32? = nil, compat: CompatSet = .mdsAll, after: Duration = .seconds(2)
    ) throws {
        let gid = session.connection.rawValue
        let sequence = (map.info(ofGID: gid)?.stateSequence ?? 0) + 1
        var seen = map.standbyEpochs[gid] ?? 0
        if let fscid = map.roles[gid], let filesystem = map.filesystems[fscid] {
            seen = filesystem.mdsMap.epoch
        }
        let beacon = MMDSBeacon(
            paxos: PaxosServiceHeader(version: UInt64(epoch ?? seen)), fsid: monitor.monmap.fsid,
            globalID: gid, state: state, sequence: sequence, name: name ?? "s\(gid)", compat: compat,
            health: MDSHealth(metrics: health),
            systemInfo: state == .boot ? ["hostname": "h\(gid)", "ceph_version_short": "16.2.15"] : [:],
            features: CephFeatures.all.rawValue, fsName: fs)
        monitor.deliver(MessageEnvelope(beacon, tid: sequence), on: session.connection)
        try environment.advance(by: after)
    }

    /// The last message to a session.
    package func last<T: CephMessage>(_ type: T.Type, to session: Session) -> T? {
        environment.sent.last { $0.connection == session.connection && $0.message.body is T }?
            .message.body as? T
    }

    /// Advances the clock while these MDS daemons send beacons.
    package func keepAlive(_ sessions: [Session], for span: Duration) throws {
        var left = span
        while left > .zero {
            for session in sessions {
                guard let info = map.info(ofGID: session.connection.rawValue) else { continue }
                try beacon(session, info.state, after: .zero)
            }
            try environment.advance(by: .seconds(4))
            left -= .seconds(4)
        }
    }
}

extension CommandValue: ExpressibleByStringLiteral {
    package init(stringLiteral text: String) { self = .string(text) }
}
