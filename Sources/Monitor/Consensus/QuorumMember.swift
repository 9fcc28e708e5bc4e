import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import ConsensusTypes
import NIOCore
import StoreModel

/// One monitor's part in the quorum: probing, store syncs, elections, Paxos, leases and scrubs. It does no I/O, and
/// knows the rest of the monitor only as a ``ConsensusDelegate``.
///
/// This class owns the member's state, monmap and rank. Its components change them only through the methods below.
package final class QuorumMember {
    let environment: any ConsensusEnvironment
    unowned let delegate: any ConsensusDelegate
    let name: String
    package var tunables: ConsensusTunables
    /// The store prefix of each service.
    package var servicePrefixes: [String] = [] {
        didSet { prefixesWithCounters = Set(servicePrefixes + [StorePrefix.paxos]) }
    }
    package private(set) var prefixesWithCounters: Set = [StorePrefix.paxos]
    /// Whether the member leads without a majority. Only a sandbox, which has no peers and no disk, may set this.
    package var leadsAlone = false

    package private(set) var state = MemberState.initializing
    package private(set) var quorumState = QuorumState()
    package private(set) var monmap: MonMap
    package private(set) var encodedMonMap: ByteBuffer
    /// The monitors' addresses, cached from the monmap because they are read for every peer message.
    package private(set) var addressesByRank: [EntityAddressVector]
    /// The rank in the monmap; -1 if this monitor is not in it.
    package private(set) var rank: Int
    /// Whether this monitor has ever been in a quorum.
    package private(set) var hasEverJoined = false
    package private(set) var featureRequirements = FeatureRequirements()
    private(set) var requestedLocation = RequestedLocation()
    private var clock = QuorumClock()

    package private(set) lazy var paxos = Paxos(member: self)
    package private(set) lazy var elector = Elector(member: self, paxos: paxos, peers: peers)
    package private(set) lazy var prober = Prober(member: self, ownEntry: ownEntry, sync: sync)
    package private(set) lazy var ownEntry = OwnMonMapEntry(member: self)
    package private(set) lazy var elections = ElectionCoordinator(member: self, elector: elector)
    package private(set) lazy var timeCheck = TimeCheck(member: self)
    package private(set) lazy var scrub = StoreScrub(member: self)
    package private(set) lazy var storeFault = StoreFault(member: self, repair: repair)
    private(set) lazy var sync = StoreSync(member: self)
    private(set) lazy var origin = ClusterOrigin(member: self)
    private(set) lazy var peers = PeerWatch(member: self)
    private(set) lazy var slowDisk = SlowDiskFailover(member: self, permits: permits)
    private(set) lazy var slowPeers = SlowPeers(member: self, peers: peers)
    private(set) lazy var permits = Permits(member: self)
    private(set) lazy var repair = PlannedRepair(member: self, permits: permits)
    /// Set while this monitor only copies a peer's store, to replace its corrupt one.
    private(set) var rebuild: StoreResync?

    package init(
        name: String, monmap: MonMap, environment: any ConsensusEnvironment, tunables: ConsensusTunables,
        delegate: any ConsensusDelegate
    ) {
        self.name = name
        self.monmap = monmap
        self.environment = environment
        self.tunables = tunables
        self.delegate = delegate
        addressesByRank = monmap.addressesByRank
        encodedMonMap = CephEncoder.encode(monmap, level: monmap.encodingLevel)
        rank = monmap.rank(of: name) ?? -1
    }

    // MARK: Lifecycle

    /// Reads the keys that a sync does not replace.
    /// - Returns: whether the rest of the store is complete, and should be read with ``loadCommitted(_:)``.
    package func load() throws -> Bool {
        hasEverJoined = try environment.store.value(of: .joined) != nil
        try featureRequirements.load(from: environment.store, monmap: monmap, program: program)
        try elector.load()
        return try !sync.needsFullSync()
    }

    /// Reads Paxos, and then lets `services` read their state, which may include a newer monmap.
    package func loadCommitted(_ services: () throws -> Void) throws {
        try paxos.load()
        try services()
        rank = monmap.rank(of: name) ?? -1
    }

    /// Begins to look for a quorum, after `ready` has run. Must be called within a turn.
    package func start(ready: @escaping () -> Void) {
        slowDisk.start()
        rebuild?.start()
        do {
            InitialMembers(member: self).restrictToConfigured()
            let wasIncomplete = try sync.needsFullSync()
            try sync.recover { [self] in
                if wasIncomplete { notify(.storeSynced) }
                ready()
                bootstrap()
            }
        } catch {
            fail("\(error)")
        }
    }

    /// Makes this member do nothing but copy a peer's store. Must be called before it starts.
    package func rebuildStore(advice: String, canGoBack: Bool) {
        rebuild = StoreResync(member: self, sync: sync, advice: advice, canGoBack: canGoBack)
    }

    /// Plans another attempt to replace the store, after ``StoreChange/abandoned``.
    package func postponeRepair() { repair.postpone() }

    /// Whether self-repair is on, and the other monitors could form a quorum to copy from.
    package var canRepairItself: Bool { tunables.selfRepair && monmap.count > monmap.majority }

    /// Why a repair that this monitor needs cannot begin, such as a lack of space.
    package var repairObstacle: String? { repair.obstacle }

    /// The addresses of the members, and of the other peers that are copying this store.
    package var neededPeers: Set<EntityAddressVector> { sync.serving.peers.union(addressesByRank) }

    /// Whether the store differs from those of the majority, so that clients must use other monitors until it is replaced.
    package var isUnfitForClients: Bool { repair.excludesClients }

    /// Acts as the leader of a store that cannot change, to answer reads.
    package func leadOffline() {
        rank = monmap.rank(of: name) ?? 0
        let terms = QuorumTerms(
            features: .all(of: release),
            monFeatures: .supported(by: release).union(monmap.requiredFeatures),
            release: release,
            newestRelease: quorumState.terms.newestRelease)
        enter(ElectionOutcome(leader: rank, quorum: [rank], terms: terms))
        paxos.state = .active
    }

    /// The time that this monitor has spent running in a quorum. The timeouts of daemons use this clock.
    package var quorumTime: Duration { clock.time(at: environment.monotonicTime) }

    /// - Parameter interval: the time until the next tick.
    package func expectTick(after interval: Duration) {
        clock.expectTick(after: interval, at: environment.monotonicTime)
    }

    package func tick() {
        timeCheck.tick()
        sync.serving.trim(at: environment.monotonicTime)
        sync.tick()
        storeFault.tick()
        repair.tick()
    }

    /// Shuts down, and tells the other monitors that they need not wait for this monitor.
    package func resign() {
        if state != .shutdown { broadcast(.resigned) }
        shutDown()
    }

    /// Cancels all timers and waiting requests. The environment is not called afterwards.
    package func shutDown() {
        guard state != .shutdown else { return }
        change(to: .shutdown)
        prober.cancelTimer()
        elector.stop()
        elector.stopPinging()
        sync.resetRequester()
        sync.serving.removeAll()
        slowDisk.stop()
        peers.stop()
        timeCheck.stop()
        scrub.stop()
        paxos.shutDown()
        notify(.shutDown)
    }

    /// Ignores all further callbacks, because the delegate is being deallocated.
    package func detach() { state = .shutdown }

    /// Shuts the monitor down after an error that may leave memory and store inconsistent.
    package func fail(_ reason: String) {
        guard state != .shutdown else { return }
        environment.log(-1, .mon, reason)
        shutDown()
        environment.shutDown(reason)
    }

    /// Shuts the monitor down because the cluster has removed it.
    func end(asRemoved reason: String) {
        guard state != .shutdown else { return }
        environment.log(0, .mon, reason)
        shutDown()
        environment.shutDownAsRemoved(reason)
    }

    func exit(for change: StoreChange) {
        guard state != .shutdown else { return }
        resign()
        environment.restart(for: change)
    }

    // MARK: States

    private func change(to new: MemberState) {
        let wasInQuorum = isInQuorum
        state = new
        clock.run(isInQuorum, at: environment.monotonicTime)
        notify(.stateChanged(wasInQuorum: wasInQuorum))
    }

    /// No Paxos write may be in progress.
    func beginProbing() {
        change(to: .probing)
        leaveQuorum()
    }

    func beginSync(isFull: Bool) {
        prober.cancelTimer()
        change(to: .synchronizing)
        notify(.otherLeaderSeen)
        if isFull { notify(.fullSyncStarted) }
    }

    /// Leaves the current quorum for an election (`join_election`). No Paxos write may be in progress.
    func joinElection() {
        sync.resetRequester()
        leaveQuorum()
        change(to: .electing)
    }

    /// Enters the quorum that an election has formed, and resets the components for it.
    func joinQuorum(_ outcome: ElectionOutcome) {
        enter(outcome)
        peers.quorumFormed()
        prober.quorumFormed()
        permits.quorumFormed()
        sync.quorumFormed()
    }

    /// Starts a new leader's comparisons of the members' clocks and stores.
    func startLeaderChecks() {
        if monmap.count > 1 { timeCheck.start() }
        scrub.schedule()
    }

    /// Becomes the leader or a peon.
    func enter(_ outcome: ElectionOutcome) {
        let hasWon = outcome.leader == rank
        change(to: hasWon ? .leader : .peon)
        quorumState.form(outcome, at: environment.monotonicTime)
    }

    /// Leaves the quorum, and drops all work in progress (`_reset`).
    private func leaveQuorum() {
        let hadQuorum = !quorum.isEmpty
        prober.endRound()
        quorumState.dissolve()
        peers.stop()
        timeCheck.stop()
        scrub.stop()
        paxos.restart()
        notify(.restarted(hadQuorum: hadQuorum))
    }

    // MARK: The monmap

    /// Takes the rank that the monmap gives this monitor. The connectivity scores may still have an older one.
    func adoptRank(_ new: Int) {
        if new != rank {
            environment.log(0, .mon, "my rank is now \(new) (was \(rank))")
            rank = new
            environment.rankChanged(to: new)
        }
        _ = elector.tracker.rankChanged(to: Int32(clamping: new))
    }

    /// Sets the CRUSH location that the monmap is to adopt.
    package func request(location: CephMap<String, String>) {
        requestedLocation = RequestedLocation(
            location: location, isDue: !location.isEmpty && monmap.monitors[name]?.crushLocation != location)
    }

    /// Switches to a committed monmap that is newer than the current one.
    /// - Returns: whether the quorum must end.
    package func adopt(_ map: MonMap) -> Bool {
        let old = monmap
        replaceMap(map)
        if isInQuorum { applyFeatures() }
        // The members of a new cluster are already in a quorum when they commit its first monmap.
        if isInQuorum, rank >= 0, !hasEverJoined { markJoined() }
        guard state == .initializing else {
            return map.requiresElection(after: old) || ownEntry.rankInMonMap != rank
        }
        rank = ownEntry.rankInMonMap
        return false
    }

    package func replaceMap(_ map: MonMap) {
        ownEntry.noteMove(to: map)
        let old = monmap
        monmap = map
        addressesByRank = map.addressesByRank
        encodedMonMap = CephEncoder.encode(map, level: map.encodingLevel)
        featureRequirements.monmapChanged(to: map)
        if map.epoch > old.epoch { elector.removeRanks(of: map) }
        if addressesByRank != old.addressesByRank {
            elector.pinger = PeerPinger()
            peers.ranksChanged()
        }
        if map.monitors[name]?.crushLocation == requestedLocation.location { requestedLocation.isDue = false }
        notify(.monmapChanged(from: old))
    }

    /// Records that this monitor has been in a quorum (`monitor/joined`). It now has a committed monmap, so
    /// the monmap from `mkfs` is erased.
    package func markJoined() {
        hasEverJoined = true
        var transaction = StoreTransaction()
        transaction.put(.joined, version: 1)
        transaction.erase(.initialMonMap)
        writeOutsidePaxos(transaction)
    }

    /// Undoes ``markJoined()``, with another first monmap. A sync copies neither key, and the monitor may restart before its
    /// first quorum.
    func beginAgain(with map: MonMap) {
        hasEverJoined = false
        replaceMap(map)
        var transaction = StoreTransaction()
        transaction.erase(.joined)
        transaction.put(.initialMonMap, encodedMonMap)
        writeOutsidePaxos(transaction)
    }

    /// Records in the store the features that the quorum and the monmap require.
    func applyFeatures() {
        if let change = featureRequirements.raise(for: monmap, quorumFeatures: quorumState.terms.features) {
            writeOutsidePaxos(change)
        }
    }

    /// Calls `done` in a new turn. A failed write shuts the member down.
    func writeOutsidePaxos(
        _ transaction: StoreTransaction, sync: Bool = true, done: @escaping () -> Void = {}
    ) {
        environment.submit(transaction, sync: sync) { [self] error in
            turn {
                if let error { return fail("cannot write to the store: \(error)") }
                done()
            }
        }
    }
}

extension MonMap {
    fileprivate var addressesByRank: [EntityAddressVector] {
        ranks.map { monitors[$0]?.publicAddresses ?? EntityAddressVector() }
    }

    /// Whether replacing `old` with this map requires a new election. Majorities of two monmaps that differ by
    /// one monitor overlap, but after two such changes they need not. Each change therefore ends the quorum.
    fileprivate func requiresElection(after old: MonMap) -> Bool {
        ranks != old.ranks || monitors != old.monitors || strategy != old.strategy
            || disallowedLeaders != old.disallowedLeaders || stretchModeEnabled != old.stretchModeEnabled
            || tiebreakerMonitor != old.tiebreakerMonitor
            // The quorum's common features are negotiated in an election.
            || encodingLevel != old.encodingLevel
    }
}
