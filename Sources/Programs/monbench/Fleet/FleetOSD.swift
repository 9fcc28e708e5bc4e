import CephCluster
import CephEncoding
import CephMessages
import CephPlacement
import Messenger

/// An OSD without data: it boots, peers, reports failures and logs, with the messages that ceph-osd sends to its monitor.
@MainActor final class FleetOSD {
    enum State { case off, starting, catchingUp, booting, active }

    /// `osd_map_message_max`: an OSD boots only if it lacks fewer maps.
    private static let bootLag: UInt32 = 40

    let id: Int32
    private let uuid: CephUUID
    private unowned let fleet: Fleet
    private(set) var state = State.off
    private var session: FleetSession?
    /// The newest map while the OSD is not active. An active OSD gets the fleet's map from its peers.
    private var epoch: UInt32
    /// The epoch that marks the present process up.
    private var upFrom: UInt32?
    private var wantedUpThru: UInt32 = 0
    private var wantedTemporaries: Set<PGID> = []
    private var isPeering = false
    private var suspects: Set<Int32> = []
    private var logSequence: UInt64 = 0

    init(_ id: Int32, uuid: CephUUID, in fleet: Fleet) {
        (self.id, self.uuid, self.fleet, epoch) = (id, uuid, fleet, fleet.map.epoch)
    }

    private var header: PaxosServiceHeader { PaxosServiceHeader(version: UInt64(fleet.map.epoch)) }
    private var needsUpThru: Bool { wantedUpThru > fleet.upThru(of: id) }
    var isSettled: Bool { state == .off || state == .active && !isPeering && !needsUpThru }

    var lacksSession: Bool { session?.isOpen == false }

    // MARK: Starting and stopping

    /// - Parameter isQuick: whether to skip the CRUSH commands and the missed maps, which speeds up the setup.
    func start(isQuick: Bool = false) async throws {
        let session = FleetSession(fleet.configuration(of: id), on: fleet.network)
        session.onOpen = { [unowned self] in repeatRequests() }
        session.onMaps = { [unowned self] in receive($0) }
        session.onMessage = { [unowned self] in createPGs($0) }
        (self.session, state, upFrom) = (session, .starting, nil)
        try await session.connect()
        if isQuick {
            epoch = fleet.map.epoch
        } else {
            try await session.command("osd crush set-device-class", #""class":"hdd","ids":["\#(id)"]"#)
            try await session.command(
                "osd crush create-or-move",
                #""id":\#(id),"weight":1.0,"args":["host=\#(fleet.layout.host(of: id))","root=default"]"#)
        }
        catchUpOrBoot()
    }

    private func catchUpOrBoot() {
        state = epoch + Self.bootLag > fleet.map.epoch ? .booting : .catchingUp
        if state == .booting {
            session?.send(bootMessage)
        } else {
            session?.requestMaps(from: epoch + 1, once: true)
        }
    }

    private var bootMessage: MOSDBoot {
        let layout = fleet.layout
        var boot = MOSDBoot(
            paxos: PaxosServiceHeader(version: UInt64(epoch)),
            heartbeatBackAddresses: layout.addresses(of: id, 0),
            clusterAddresses: layout.addresses(of: id, 1),
            heartbeatFrontAddresses: layout.addresses(of: id, 2),
            metadata: layout.metadata(of: id),
            features: CephFeatures.all(of: fleet.map.requireOSDRelease).rawValue)
        (boot.superblock.clusterFSID, boot.superblock.osdFSID, boot.superblock.whoami) = (
            fleet.map.fsid, uuid, id
        )
        (boot.superblock.currentEpoch, boot.superblock.oldestMap, boot.superblock.newestMap) = (
            epoch, 1, epoch
        )
        return boot
    }

    private func receive(_ maps: FleetSession.Maps) {
        guard state == .catchingUp || state == .booting, maps.epochs.upperBound > epoch else { return }
        if maps.epochs.lowerBound <= epoch + 1 || maps.beginsWithFullMap { epoch = maps.epochs.upperBound }
        if let upFrom, epoch >= upFrom { return activate() }
        if maps.newest > epoch {
            session?.requestMaps(from: epoch + 1, once: true)
        } else if state == .catchingUp {
            catchUpOrBoot()
        }
    }

    /// Handles the fleet's map that marks this OSD up. The OSD acts on it once its monitor has sent it that map.
    func noteUp() {
        guard state == .booting || state == .catchingUp else { return }
        upFrom = fleet.map.epoch
        if epoch >= fleet.map.epoch { return activate() }
        // If the reply was lost in an election, the heartbeats of its peers bring the map.
        after(seconds: 6) { [self, expected = upFrom] in
            if upFrom == expected, state == .booting { activate() }
        }
    }

    private func activate() {
        state = .active
        sendBeacon()
        for pg in fleet.pgs.led(by: id) { beginInterval(of: pg) }
    }

    func kill() async {
        if state == .active { epoch = fleet.map.epoch }
        (state, wantedUpThru, wantedTemporaries, suspects) = (.off, 0, [], [])
        await session.take()?.close()
    }

    func stop() async throws {
        while fleet.map.isUp(id) {
            session?.send(
                MOSDMarkMeDown(
                    paxos: header, fsid: fleet.map.fsid, targetOSD: id,
                    targetAddresses: fleet.addresses(of: id),
                    epoch: fleet.map.epoch, requestAck: true, downAndDead: true))
            let repeatAt = ContinuousClock.now + .seconds(10)
            try await waitUntil { !fleet.map.isUp(id) || .now > repeatAt }
        }
        await kill()
    }

    private func repeatRequests() {
        if state == .catchingUp || state == .booting { return catchUpOrBoot() }
        requestPeering()
        for suspect in suspects { report(suspect) }
    }

    // MARK: Peering

    /// Peers a PG of which this OSD is the primary. The new map takes up to a second to arrive from other OSDs.
    func beginInterval(of pg: PGID) {
        guard state == .active else { return }
        wantedUpThru = fleet.map.epoch
        if fleet.pgs.wantedTemporary(of: pg) != nil { wantedTemporaries.insert(pg) }
        guard !isPeering else { return }
        isPeering = true
        after(seconds: fleet.randomSeconds(upTo: 1)) { [self] in
            isPeering = false
            requestPeering()
        }
    }

    func finishBackfill(of pg: PGID) {
        wantedTemporaries.insert(pg)
        requestPeering()
    }

    private func requestPeering() {
        guard state == .active else { return }
        let wanted = CephMap(
            wantedTemporaries.compactMap { pg in fleet.pgs.wantedTemporary(of: pg).map { (pg, $0) } })
        wantedTemporaries = Set(wanted.keys)
        if !wanted.isEmpty {
            session?.send(MOSDPGTemp(paxos: header, mapEpoch: fleet.map.epoch, pgTemp: wanted))
        }
        if needsUpThru { session?.send(MOSDAlive(paxos: header, want: wantedUpThru)) }
    }

    private func createPGs(_ message: MessageEnvelope) {
        for pg in (message.body as? MOSDPGCreate2)?.pgs.keys ?? [] {
            session?.send(MOSDPGCreated(pgid: pg.pgid))
        }
    }

    // MARK: Reports

    /// The PGs never count as clean, so no osdmap is trimmed, as during a recovery.
    func sendBeacon() {
        guard state == .active else { return }
        session?.send(
            MOSDBeacon(paxos: header, pgs: fleet.pgs.led(by: id), minLastEpochClean: 1, reportInterval: 300))
    }

    func report(_ peer: Int32) {
        suspects.remove(peer)
        guard state == .active, fleet.map.isUp(peer), fleet[peer]?.state == .off else { return }
        suspects.insert(peer)
        session?.send(
            MOSDFailure(
                paxos: header, fsid: fleet.map.fsid, targetOSD: peer,
                targetAddresses: fleet.addresses(of: peer),
                epoch: fleet.map.epoch, failedFor: 25))
    }

    func log(_ text: String) {
        logSequence += 1
        let entry = LogEntry(
            name: AuthEntityName(.osd, "\(id)"), rank: EntityName(.osd, Int64(id)),
            addresses: fleet.addresses(of: id),
            stamp: UTime.now, sequence: logSequence, priority: .warn, message: text, channel: "cluster")
        session?.send(MLog(fsid: fleet.map.fsid, entries: [entry]))
    }
}
