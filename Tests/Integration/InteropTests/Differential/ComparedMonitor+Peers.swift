import CephCluster
import CephEncoding
import CephMessages
import CephPlacement
import TestSupport

// Subscribers, and the requests of librados.

extension ComparedMonitor {
    /// Runs a body with a new session of a peer.
    func withClient(
        of peer: SimulatedPeer, at route: Route, _ body: (DirectClient) async throws -> Void
    ) async throws {
        try await connect(peer, at: route).shuttingDown(after: body)
    }

    /// Connects a peer. An MDS or a gateway takes the address of the running daemon, by which monitors know it.
    private func connect(_ peer: SimulatedPeer, at route: Route) async throws -> DirectClient {
        var identity = try await identity(of: peer.entity, caps: peer.caps)
        identity.features = peer.features
        if peer.entity.type == .mds, let gid = mdsGIDs[peer.entity.id] {
            identity.nonce = gid
            identity.addresses = Self.addresses(ofMDS: gid)
        } else if let nonce = gatewayNonces[peer.entity.id] {
            identity.nonce = nonce
        }
        return try await connect(identity, at: route, usesV1: peer.usesV1)
    }

    /// Connects two listeners for each peer and route. The subscriptions of the second one are one-time.
    func startListeners() async throws {
        let versions = try await versions()
        for var peer in try SimulatedPeer.all(at: release) {
            // A monitor sends each new epoch to a random OSD that is up, so the listening OSD is not in the map.
            if peer.entity.type == .osd { peer.entity = AuthEntityName(.osd, "9") }
            for route in peer.routes {
                for isOneTime in [false, true] {
                    let label = "\(peer.name) at \(route), listening\(isOneTime ? " once" : "")"
                    let listener = Listener(try await connect(peer, at: route), label: label)
                    listener.subscribe(as: peer, at: release, isOneTime: isOneTime, after: versions)
                    listeners.append(listener)
                }
            }
        }
    }

    func stopListeners() async {
        for listener in listeners { await listener.client.shutDown() }
        listeners = []
    }

    /// The messages that daemons and listeners have received since ``beginStep()``.
    func transcriptOfStep() async throws -> Transcript {
        guard !listeners.isEmpty else { return transcript }
        let naming = EpochNaming.relative(before: versionsBeforeStep, after: try await versions())
        for listener in listeners { try await listener.record(into: &transcript, naming: naming) }
        return transcript
    }

    func send(_ request: ClientRequest) async throws {
        let map = try await osdMap()
        let paxos = PaxosServiceHeader(version: UInt64(map.epoch))
        let entity = AuthEntityName(.client, "any")
        switch request {
        case .poolOp(let op, let pool, let name, let snap):
            let message = MPoolOp(
                paxos: paxos, fsid: Self.fsid, pool: UInt32(clamping: map.pool(named: pool) ?? 0),
                op: op.rawValue, snapID: snap, name: name)
            try await send([message], tid: 1, as: entity, caps: "allow *", nonce: nextNumber())
        case .log(let text):
            let number = nextNumber()
            let entry = LogEntry(
                name: entity, rank: EntityName(.client, Int64(number)), stamp: UTime(seconds: number),
                sequence: 1, priority: .info, message: text, channel: "cluster")
            let message = MLog(fsid: Self.fsid, entries: [entry])
            try await send([message], as: entity, caps: "allow *", nonce: number)
        }
    }

    /// Commits enough osdmaps, log versions and keys that a subscriber can be far behind, and trims the first ones.
    func addHistory() async throws {
        // The options come first: ceph-mon could trim log versions that its last summary does not cover.
        let options = [
            ("paxos_service_trim_min", 1), ("mon_max_log_epochs", 48), ("mon_min_osdmap_epochs", 5),
            ("mon_osd_force_trim_to", 10),
        ]
        for (name, value) in options {
            try await ask(#"{"prefix":"config set","who":"mon","name":"\#(name)","value":"\#(value)"}"#)
        }
        for number in 1...50 {
            try await ask(#"{"prefix":"osd set-nearfull-ratio","ratio":0.85}"#)
            try await ask(#"{"prefix":"log","logtext":["line \#(number)"]}"#)
            try await ask(#"{"prefix":"config-key set","key":"mgr/count","val":"\#(number)"}"#)
        }
    }
}

extension DirectClient {
    func subscribe(to names: [String], from start: UInt64, isOneTime: Bool) {
        let item = MMonSubscribe.Item(start: start, flags: isOneTime ? MMonSubscribe.Item.oneTime : 0)
        send(MMonSubscribe(what: CephMap(names.map { ($0, item) }), hostname: "node0"), tid: 0)
    }

    /// The messages since the last call, once the monitor has handled all earlier requests and subscriptions.
    ///
    /// A monitor replies with a version only when it may read. A peon has then also applied every acknowledged commit.
    func messagesAfterRoundTrip() async throws -> [MessageEnvelope] {
        _ = try await versions(of: "osdmap")
        return takeMessages()
    }

    func shuttingDown(after body: (DirectClient) async throws -> Void) async throws {
        do {
            try await body(self)
        } catch {
            await shutDown()
            throw error
        }
        await shutDown()
    }
}
