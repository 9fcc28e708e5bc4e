import CephCluster
import CephCommands
import CephEncoding
import CephMessages
import CephPlacement
import Consensus
import ConsensusTypes
import MonitorServices
import Testing

/// A new cluster with OSDs that have booted, each on a host of its own.
package final class BootedOSDs<Host: SteppedMonitor> {
    package let monitor: Host
    package let environment: SteppedEnvironment
    private var sessions: [Int32: Session] = [:]
    private var next: UInt64 = 1
    private let features: CephFeatures

    package init(osds: Int32, settings: [String: String] = [:], release: CephRelease = .unknown) throws {
        var all = ["mon_allow_pool_delete": "true"]
        all["osd_pool_default_size"] = "2"
        all.merge(settings) { $1 }
        features = release >= .tentacle ? .all(of: release) : release >= .reef ? .reef : .all
        (monitor, environment) = try Host.newCluster(
            options: MonitorOptions(all), release: release)
        for osd in 0..<osds {
            _ = try monitor.ask("osd new", ["uuid": .string("\(Self.uuid(osd))")])
            try boot(osd)
        }
        try place(osds)
    }

    /// Puts every OSD on a host of its own.
    private func place(_ osds: Int32) throws {
        var crush = map.crush
        for osd in 0..<osds {
            try crush.insertItem(
                osd, weight: 1, name: "osd.\(osd)", at: ["root": "default", "host": "host\(osd)"])
        }
        let bytes = CephEncoder.encode(crush, features: features)
        try #require(try monitor.ask("osd setcrushmap", input: bytes).code == 0)
        _ = try monitor.ask("osd set", ["key": .string("nobackfill")])
    }

    package var map: OSDMap { monitor.services.osdMaps.committed }

    package static func uuid(_ osd: Int32) -> CephUUID { CephUUID(high: 0x11, low: UInt64(osd) + 1) }

    package static func addresses(_ osd: Int32, _ port: Int) -> EntityAddressVector {
        let first = port + Int(osd) * 10
        return EntityAddressVector("[v2:127.0.0.1:\(first)/7,v1:127.0.0.1:\(first + 1)/7]")
            ?? EntityAddressVector()
    }

    package func session(_ name: EntityName, _ addresses: EntityAddressVector) -> Session {
        let session = Session(connection: ConnectionID(next), name: name, addresses: addresses)
        next += 1
        session.caps = .allowAll
        session.isAuthenticated = true
        monitor.sessionOpened(session)
        return session
    }

    package func osd(_ number: Int32) -> Session {
        if let known = sessions[number] { return known }
        let made = session(EntityName(.osd, Int64(number)), Self.addresses(number, 6800))
        sessions[number] = made
        return made
    }

    /// Sends a message, completes all resulting commits, and returns the replies.
    @discardableResult package func tell(
        _ message: any CephMessage, from session: Session, wait: Duration = .seconds(2)
    ) throws -> [any CephMessage] {
        environment.sent = []
        monitor.deliver(MessageEnvelope(message, tid: 5), on: session.connection)
        try environment.advance(by: wait)
        return environment.sent.filter { $0.connection == session.connection }.map(\.message.body)
    }

    @discardableResult package func boot(_ number: Int32) throws -> [any CephMessage] {
        var message = MOSDBoot(
            heartbeatBackAddresses: Self.addresses(number, 7200),
            clusterAddresses: Self.addresses(number, 6804),
            heartbeatFrontAddresses: Self.addresses(number, 7204),
            metadata: ["hostname": "host\(number)", "ceph_version_short": "16.2.15"],
            features: features.rawValue)
        message.superblock.clusterFSID = monitor.monmap.fsid
        message.superblock.osdFSID = Self.uuid(number)
        message.superblock.whoami = number
        message.superblock.currentEpoch = map.epoch
        return try tell(message, from: osd(number))
    }

    package func failure(of target: Int32, for seconds: Int32, _ flags: MOSDFailure.Flags) -> MOSDFailure {
        MOSDFailure(
            fsid: monitor.monmap.fsid, targetOSD: target,
            targetAddresses: Self.addresses(target, 6800), epoch: map.epoch, flags: flags,
            failedFor: seconds)
    }
}
