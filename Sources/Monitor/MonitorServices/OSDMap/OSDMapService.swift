import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import CephPlacement
import ConsensusTypes
import NIOCore
import StoreModel

/// The OSD map: OSDs, pools, placement (src/mon/OSDMonitor.h).
///
/// `osdmap` holds an incremental and a full map for each epoch, both written by the leader, so that all monitors have
/// the same bytes. Other prefixes hold OSD metadata (`osd_metadata`), PGs to create (`osd_pg_creating`), and purged
/// snapshots (`osd_snap`).
///
/// The service holds the committed and the next map. Its components (``OSDMapComponent``) keep their
/// own state, and the hooks delegate to them.
package final class OSDMapService: ServiceState, PaxosService {
    package internal(set) var committed: OSDMap {
        _read { yield facts.map }
        set { facts = MapFacts(newValue) }
    }
    private(set) var facts = MapFacts(OSDMap())
    /// The leader's next map, which only ``drafts`` change.
    private(set) var pending = PendingOSDMap(after: OSDMap(), fsid: .zero)
    private var budget = EpochBudget()

    /// The features that each peer type needs in order to use the map.
    private(set) var requirements: [EntityType: CephFeatures] = [:] {
        didSet { if requirements != oldValue { onRequirementsChanged?(requirements) } }
    }
    package var onRequirementsChanged: (([EntityType: CephFeatures]) -> Void)?

    let dependencies: Dependencies
    let replies = ReplyCache()

    init(context: ServiceContext, _ dependencies: Dependencies) {
        self.dependencies = dependencies
        super.init(context: context, name: StorePrefix.osdMap)
    }

    // MARK: Components

    private(set) lazy var erasureCodes = ErasureCodes(service: self)
    private lazy var priorityUpgrade = RecoveryPriorityUpgrade(service: self)
    package private(set) lazy var failures = FailureDetector(service: self)
    package private(set) lazy var timeouts = OSDTimeouts(service: self)
    lazy var storeGuard = StaleStoreGuard(service: self)
    private(set) lazy var metadataStore = OSDMetadataStore(service: self)
    private(set) lazy var history = StoredOSDMaps(service: self)
    private(set) lazy var publisher = OSDMapPublisher(service: self)
    private(set) lazy var encoder = OSDMapEncoder(service: self)
    private(set) lazy var overrides = OverrideCleaner(service: self)
    private(set) lazy var pgCreation = PGCreation(service: self)
    private(set) lazy var snapshots = RemovedSnapshots(service: self)
    private(set) lazy var expiries = BlocklistExpiries(service: self)
    private(set) lazy var drafts = DraftRunner(service: self)
    private(set) lazy var stretch = StretchMode(service: self)

    package var sites: SiteMembership { SiteMembership(service: self) }
    var poolCreation: PoolCreation { PoolCreation(service: self) }
    var poolRules: PoolRules { PoolRules(service: self) }
    var crushValidator: CrushValidator { CrushValidator(service: self) }
    package var policy: OSDStatePolicy { OSDStatePolicy(service: self) }
    var secretStore: OSDSecretStore { OSDSecretStore(service: self) }

    package static var commands: [Command<OSDMapService>] {
        [
            OSDMapReadCommands.commands, PGMappingCommands.commands, OSDMetadataCommands.commands,
            OSDStateCommands.commands, OSDLifecycleCommands.commands, OSDFlagCommands.commands,
            PlacementCommands.commands, UpmapPrimaryCommands.commands, BlocklistCommands.commands,
            ErasureProfileCommands.commands, PoolReadCommands.commands, PoolCommands.commands,
            PoolSetCommand.commands, PoolStretchCommands.commands, SnapshotCommands.commands,
            PoolApplicationCommands.commands, TierCommands.commands, OSDMapSettingCommands.commands,
            CrushTreeCommands.commands, CrushReadCommands.commands, CrushRuleCommands.commands,
            CrushMapCommands.commands, CrushBucketCommands.commands, CrushDeviceCommands.commands,
            CrushClassCommands.commands, CrushTunableCommands.commands, CrushWeightSetCommands.commands,
        ].flatMap(\.self)
    }

    // MARK: Committed state

    package var settings: OSDMapSettings { OSDMapSettings(options: context.options) }

    package var storesFullVersions: Bool { true }

    package func forgetState() {
        committed = OSDMap()
        history.forgetState()
        pgCreation.forgetState()
        snapshots.forgetState()
        metadataStore.forgetState()
        failures.forgetState()
        encoder.forgetState()
        overrides.onRestart()
        publisher.dropCachedMessages()
    }

    /// Makes the messenger refuse new peers that could not read the map (`update_msgr_features`).
    func noteRequirements() {
        let ofClients = committed.requiredFeatures(of: .client).features
        requirements = [
            .osd: committed.requiredFeatures(of: .osd).features, .client: ofClients, .mds: ofClients,
            .mon: ofClients,
        ]
    }

    var healthOptions: OSDMap.HealthOptions {
        var options = settings.health
        if context.has(.siteWeightTolerance) {
            options.maxSiteWeightDelta = context.options.float(.mon_stretch_max_bucket_weight_delta)
        }
        return options
    }

    /// The health checks for the OSD map.
    package func healthChecks() -> HealthCheckMap {
        var options = healthOptions
        options.fileStoreOSDs = metadataStore.reportedFileStoreOSDs()
        return facts.healthChecks(options)
    }

    // MARK: Pending state

    package func createPending() throws {
        pending = PendingOSDMap(after: committed, fsid: context.monmap.fsid)
        metadataStore.createPending()
        snapshots.createPending()
        pgCreation.createPending()
        overrides.createPending()
    }

    package func createInitial() throws {
        pending = PendingOSDMap(initial: try InitialOSDMap(service: self).make())
    }

    // The draft is `inout` only so that it is not copied.
    func check(_ draft: inout OSDMapDraft) throws { try pending.check(draft) }

    func admits(_ draft: inout OSDMapDraft) -> Bool { pending.admits(draft) }

    func add(_ draft: inout OSDMapDraft) { pending.add(draft, at: environment.now) }

    func withoutPendingChanges<Value>(_ body: () -> Value) -> Value {
        let changes = pending
        pending = PendingOSDMap(after: committed, fsid: changes.fsid)
        defer { pending = changes }
        return body()
    }

    func encodePendingCrush() throws {
        try pending.encodeCrush { [context] in context.encoded($0, features: context.quorum.terms.features) }
    }

    // MARK: Admitting requests

    package func isBehind(_ request: Request, _ version: UInt64) -> RequestOutcome? {
        storeGuard.outcome(of: request, thatHasSeen: version)
    }

    package func mayChange(_ request: Request) throws -> Bool { try storeGuard.admits(request) }

    package func change(_ request: Request, _ handler: () throws -> RequestOutcome) throws -> RequestOutcome {
        try drafts.run(handler)
    }

    // MARK: Proposals

    package func proposalDelay() -> Duration? {
        guard let request = context.scheduler.currentRequest else { return gatheringDelay }
        return max(
            gatheringDelay, budget.delay(for: .init(request), at: environment.monotonicTime, budgetTerms))
    }

    private var budgetTerms: EpochBudget.Terms {
        .init(interval: context.tunables.proposeInterval, osds: facts.osds)
    }

    package var gathersChanges: Bool { !overrides.isSearching }

    package func prepareToEncode() -> Bool { overrides.prepare() }

    /// Full maps are written with every epoch.
    package func shouldStashFull() -> Bool { false }

    package func encodePending(into transaction: inout StoreTransaction) throws {
        budget.spend(
            on: Set(changers.map(EpochBudget.Cause.init)), at: environment.monotonicTime, budgetTerms)
        try encoder.encodePending(into: &transaction)
    }

    package func read(_ proposal: StoreTransaction) throws { try encoder.verify(proposal) }

    package var keptVersions: KeptVersions? { KeptVersions(.mon_min_osdmap_epochs, in: context.options) }

    package func trimTarget() throws -> UInt64 { try history.trimTarget() }

    /// The trim that follows once all PGs are clean, and all OSDs have the newest map.
    package var retentionOnceClean: VersionRetention {
        retention(to: history.trimTarget(ifCleanSince: lastCommitted))
    }

    package func encodeTrimExtra(into transaction: inout StoreTransaction, first: UInt64) throws {
        try history.encodeTrimExtra(into: &transaction, first: first)
    }

    /// The reason why old maps cannot be trimmed; nil if there is none.
    package var trimObstacle: String? { history.trimObstacle }

    /// The state that stops every trim, however clean the PGs are.
    package var trimStop: OSDMapTrimStop? { history.trimStop }

    // MARK: Subscriptions

    package func checkSubscriptions(of session: Session) { publisher.checkSubscriptions(of: session) }

    package func didPublish() { publisher.shareWithRandomOSD() }

    package var publishingCost: Duration { publisher.cost }

    /// Sends a session the first message of the maps from an epoch on.
    package func pushMaps(to session: Session, from epoch: UInt32) {
        publisher.pushMaps(to: session, from: epoch)
    }

    // MARK: Lifecycle

    package func onActive() {
        if context.quorum.isLeader { context.clusterLog(.debug, "osdmap \(committed.onelineSummary)") }
        sites.endSessionsFromOtherSites()
        guard context.quorum.isLeader, isWriteable, !storeGuard.isFrozen else { return }
        changeWithoutRequest(priorityUpgrade.convertRecoveryPriorities)
        changeWithoutRequest(stretch.reconcileSites)
    }

    package func tickAsMember() { failures.resubmitReports() }

    package func forgetBeacons() { timeouts.forgetBeacons() }

    package func onRestart() {
        pending = PendingOSDMap(after: OSDMap(), fsid: .zero)
        encoder.onRestart()
        overrides.onRestart()
        history.onRestart()
        stretch.onRestart()
        storeGuard.forgetNewerOSDs()
        publisher.dropCachedMessages()
    }
}
