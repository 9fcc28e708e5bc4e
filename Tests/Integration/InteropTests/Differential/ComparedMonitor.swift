import CephCluster
import CephEncoding
import CephMessages
import Foundation
import MonitorHarness
import NIOCore
import TestSupport

/// One side of a ``MonitorPair``: a monitor, optionally its peon, their administrator, and simulated peers.
final class ComparedMonitor {
    /// Options with which only requests change the state. Whether ceph-mon primes pg_temp depends on the progress of
    /// a background job. It fails every gateway if their grace period exceeds the host's uptime. A peon needs
    /// ticks to get global ids. Without a proposal interval, no change waits for a timer. Old kernels lack cephx v2.
    private static let options = """
        paxos_propose_interval = 0
        paxos_min_wait = 0
        cephx_require_version = 1
        cephx_service_require_version = 1
        mon_mgr_digest_period = 36000
        mon_tick_interval = 1
        mon_osd_prime_pg_temp = false
        mon_max_pg_per_osd = 1000
        clog_to_monitors = false
        mon_nvmeofgw_beacon_grace = \(Int(ProcessInfo.processInfo.systemUptime) - 1)
        mon_nvmeofgw_skip_failovers_interval = 0
        [mon.a]
        mon_tick_interval = 36000
        """
    static let fsid = PreparedCluster.fsid
    private static let peon = "b"

    private let cluster: OwnCluster
    private let side: AccessSide
    /// The administrator's session with the peon; nil if there is no peon.
    private var peonAdmin: DirectClient?
    let release: CephRelease
    /// The monitor to which daemons send their messages.
    var route = Route.leader
    var listeners: [Listener] = []
    /// The messages that peers have received in the current step.
    var transcript = Transcript()
    private(set) var versionsBeforeStep = MapVersions()
    private var cachedState: ComparedState
    /// How often each OSD has started. The count is the nonce of its address.
    var osdStarts: [Int32: UInt32] = [:]
    /// The file system that each MDS prefers.
    var mdsPreferences: [String: String] = [:]
    /// The global id with which each MDS has last booted.
    var mdsGIDs: [String: UInt32] = [:]
    /// The nonce of each running gateway.
    var gatewayNonces: [String: UInt32] = [:]
    private var lastNumber: UInt32 = 9000

    init(runsCeph: Bool, hasPeon: Bool, release: CephRelease, root: CephRoot?) async throws {
        let names = hasPeon ? ["a", Self.peon] : ["a"]
        cluster = try OwnCluster(
            names, originals: runsCeph ? Set(names) : [], root: root, engine: "rocksdb",
            options: Self.options,
            fsid: Self.fsid.description)
        side = try await AccessSide(cluster)
        self.release = release
        cachedState = ComparedState(release: release)
        guard !runsCeph else {
            try await connectToPeon()
            return
        }
        // ceph-mon starts with an empty configuration. Unlike `config rm`, this leaves no entry in the history.
        _ = try cluster.ceph("config-key", "rm", "config/mon/auth_allow_insecure_global_id_reclaim")
        try await restart(runsCeph: false)
    }

    /// The features of the simulated daemons.
    var features: CephFeatures { .all(of: release) }

    /// A new global id, nonce or sequence number for a simulated daemon. Both sides draw the same numbers.
    func nextNumber() -> UInt32 {
        lastNumber += 1
        return lastNumber
    }

    var log: Substring { cluster.log().suffix(2000) }

    /// The failed assertion or the signal in the log of ceph-mon; nil if it has not crashed.
    var crashReason: Substring? {
        cluster.log().firstMatch(of: /FAILED ceph_assert.*|Caught signal.*/)?.output
    }

    func shutDown() async {
        await stopListeners()
        await side.admin.shutDown()
        await peonAdmin?.shutDown()
        for name in cluster.names { cluster.kill(name) }
    }

    /// - Parameter ticks: whether the monitor ticks once a second.
    func restart(runsCeph: Bool, ticks: Bool = false) async throws {
        cluster.originals = runsCeph ? ["a", Self.peon] : []
        await stopListeners()
        if cluster.names.contains(Self.peon) {
            await peonAdmin?.shutDown()
            // The two programs must not meet.
            cluster.kill()
            cluster.kill(Self.peon)
            try cluster.start(Self.peon)
        }
        try await side.startAgain(with: ticks ? "--mon-tick-interval=1" : nil)
        try await connectToPeon()
    }

    private func connectToPeon() async throws {
        guard cluster.names.contains(Self.peon) else { return }
        peonAdmin = try await connect(.admin(of: cluster), at: .peon)
    }

    func versions() async throws -> MapVersions { try await MapVersions(askedBy: side.admin) }

    /// Starts a new ``transcript``.
    func beginStep() async throws {
        transcript = Transcript()
        versionsBeforeStep = try await versions()
    }

    /// - Returns: nil if the monitor has crashed or hangs.
    func reply(to json: String) async -> MMonCommandAck? {
        await side.admin.command(json, of: Self.fsid, within: .seconds(60))
    }

    /// The state once the monitor has stopped changing it. Each new FS map makes the monitor look for ranks to
    /// assign, which can commit another one.
    func settledState() async throws -> ComparedState {
        var before = cachedState
        try await readState()
        try await wait(for: "a stable FS map") {
            if cachedState.hasSameFSMap(as: before) { return true }
            before = cachedState
            try await awaitProposals()
            try await readState()
            return cachedState.hasSameFSMap(as: before)
        }
        return cachedState
    }

    private func readState() async throws {
        for (command, json) in cachedState.queries {
            try cachedState.update(command, with: try await ask(json))
        }
    }

    /// Runs a command that must succeed.
    @discardableResult
    func ask(_ json: String) async throws -> ByteBuffer { try await side.ask(json) }

    /// Runs a command with JSON output, and decodes the output.
    func read<Output: Decodable>(_ type: Output.Type, from json: String) async throws -> Output {
        try JSONDecoder().decode(type, from: Data(try await ask(json).readableBytesView))
    }

    /// The identity of an entity, whose key is created if it is missing.
    func identity(of entity: AuthEntityName, caps: String) async throws -> DirectClient.Identity {
        let key = try await ask(
            #"{"prefix":"auth get-or-create","entity":"\#(entity)","caps":["mon","\#(caps)"]}"#)
        return DirectClient.Identity(
            entity: entity, keyring: try KeyRing(bytes: key), says: entity.type,
            number: Int64(entity.id) ?? -1,
            features: features)
    }

    func connect(
        _ identity: DirectClient.Identity, at route: Route, usesV1: Bool = false
    ) async throws -> DirectClient {
        let addresses = EntityAddressVector(cluster.addresses[route == .leader ? 0 : 1])?.addresses ?? []
        guard let address = usesV1 ? addresses.last : addresses.first,
            let client = try? await DirectClient.admitted(identity, to: address)
        else { throw OwnCluster.Failure(description: "\(identity.entity) cannot connect\n\(log)") }
        return client
    }

    /// Connects as a daemon, sends messages, waits until the monitor has handled them, and records the replies.
    func send(
        _ messages: [any CephMessage], tid: UInt64 = 0, as entity: AuthEntityName, caps: String,
        nonce: UInt32,
        addresses: EntityAddressVector? = nil
    ) async throws {
        var identity = try await identity(of: entity, caps: caps)
        identity.nonce = nonce
        identity.addresses = addresses
        try await connect(identity, at: route).shuttingDown { client in
            for message in messages { client.send(message, tid: tid) }
            // Most messages get no reply. After a round trip, they have been proposed or forwarded.
            var replies = try await client.messagesAfterRoundTrip()
            var epoch: UInt64?
            // Each of several messages may take an epoch of its own.
            try await eventually("a stable osdmap", every: 0) {
                let before = epoch
                try await awaitProposals()
                epoch = try await client.versions(of: "osdmap").version
                return epoch == before ?? versionsBeforeStep[.osdmap]
            }
            replies += client.takeMessages()
            transcript.add(replies, to: "\(entity) at \(route)", since: versionsBeforeStep)
        }
        // Some effects of an OSD's messages wait for the next epoch. This command always commits one.
        if entity.type == .osd { try await ask(#"{"prefix":"osd set-nearfull-ratio","ratio":0.85}"#) }
    }

    /// Waits until the changes that are pending now are committed, and those that follow from them at once, such as the
    /// boot of an OSD that first had to be marked down. Paxos commits proposals in order, and a peon forwards in order.
    func awaitProposals() async throws {
        for json in [
            #"{"prefix":"config-key set","key":"barrier","val":"1"}"#,
            #"{"prefix":"config-key rm","key":"barrier"}"#,
        ] {
            let reply = await (peonAdmin ?? side.admin).command(json, of: Self.fsid, within: .seconds(60))
            guard reply?.result == 0 else { throw OwnCluster.Failure(description: "\(json) fails\n\(log)") }
        }
    }

    /// Adds a second monitor with an empty store, which syncs from this one, and removes it again.
    /// - Returns: the state that the second monitor reported after its sync.
    func stateAfterSync() async throws -> ComparedState {
        let name = "copy\(cluster.names.count)"
        if cluster.originals.contains("a") { cluster.originals.insert(name) }
        try cluster.join(name)
        defer { cluster.kill(name) }
        try await wait(for: "mon.\(name) to join") {
            [name, "a"].allSatisfy { (cluster.status($0)?["quorum"] as? [Int])?.count == 2 }
        }
        _ = try await settledState()
        let addresses = cluster.addresses.last.flatMap { EntityAddressVector($0) } ?? EntityAddressVector()
        let client = try await AccessSide.admin(of: cluster, addresses)
        var state = ComparedState(release: release)
        for (command, json) in state.queries {
            let reply = await client.command(json, of: Self.fsid, within: .seconds(60))
            // A missing reply shows as missing values.
            if let reply, reply.result == 0 { try state.update(command, with: reply.data) }
        }
        await client.shutDown()
        try await ask(#"{"prefix":"mon rm","name":"\#(name)"}"#)
        try await wait(for: "a quorum without mon.\(name)") {
            cluster.status("a")?["quorum"] as? [Int] == [0]
        }
        return state
    }

    /// Polls a condition for at most a minute.
    func wait(for subject: String, until isMet: () async throws -> Bool) async throws {
        try await eventually("\(subject)\n\(log)", every: 0.05, isMet)
    }
}
