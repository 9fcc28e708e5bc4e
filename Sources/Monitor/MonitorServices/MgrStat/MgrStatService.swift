import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import CephPlacement
import ConsensusTypes
import NIOCore
import StoreModel

/// Stores the manager's reports: the digest of the PG map, the service map, progress (src/mon/MgrStatMonitor.h).
package final class MgrStatService: ServiceState, PaxosService {
    /// The committed state.
    package private(set) var digest = PGMapDigest()
    package private(set) var serviceMap = ServiceMap()
    package private(set) var progressEvents: CephMap<String, ProgressEvent> = [:]
    package private(set) var poolAvailability: CephMap<UInt64, PoolAvailability> = [:]

    /// The service map as a manager sent it.
    private var storedServiceMap = ByteBuffer()

    var pending = MgrStat()
    private var pendingChecks = HealthCheckMap()
    /// Whether availability tracking has run since it was last disabled.
    var hasTrackedPools = true
    /// When pool availability was last updated, by this monitor's own clock.
    var lastTracking: Duration?

    let osdMap: () -> OSDMap
    /// The global id of the active manager.
    let activeManager: () -> UInt64

    init(context: ServiceContext, osdMap: @escaping () -> OSDMap, activeManager: @escaping () -> UInt64) {
        self.osdMap = osdMap
        self.activeManager = activeManager
        super.init(context: context, name: StorePrefix.mgrStat)
    }

    package static var commands: [Command<MgrStatService>] { availabilityCommands }

    // MARK: State

    /// ``updateFromPaxos()`` reads the full state every time.
    package func forgetState() {}

    package func updateFromPaxos() throws {
        guard lastCommitted > 0, let value = try value(lastCommitted) else { return }
        let key = "mgrstat/\(lastCommitted)"
        let stat: MgrStat = try CephDecoder.decode(from: value, named: key)
        digest = stat.digest
        storedServiceMap = stat.serviceMap
        serviceMap = try CephDecoder.decode(
            ServiceMap.self, from: stat.serviceMap, named: "\(key).service_map")
        progressEvents = stat.progressEvents ?? [:]
        poolAvailability = stat.poolAvailability
        if !tracksPools { hasTrackedPools = false }
    }

    package func createInitial() throws {
        var map = ServiceMap()
        map.epoch = 1
        map.modified = environment.now
        pending.serviceMap = context.encoded(map)
    }

    package func createPending() throws {
        pending = MgrStat(
            digest: digest,
            serviceMap: storedServiceMap.readableBytes > 0 ? storedServiceMap : context.encoded(serviceMap),
            progressEvents: progressEvents, poolAvailability: poolAvailability)
        pendingChecks = storedHealth
    }

    package func encodePending(into transaction: inout StoreTransaction) throws {
        let version = lastCommitted + 1
        var written = pending
        written.digest = pending.digest.inHashOrder()
        put(
            version, context.encoded(written, features: context.quorum.terms.features),
            into: &transaction)
        putLastCommitted(version, into: &transaction)
        encodeHealth(pendingChecks, into: &transaction)
    }

    package func read(_ proposal: StoreTransaction) throws { _ = try next(MgrStat.self, in: proposal) }

    /// Old versions are never read, so only a few are kept.
    package var keptVersions: KeptVersions? { KeptVersions(5) }
    package func shouldStashFull() -> Bool { false }

    package func dumpReport(to formatter: inout CephFormatter) {
        digest.dump(to: &formatter)
        formatter.dump("servicemap", serviceMap)
    }

    // MARK: Messages

    package func handles(_ message: any CephMessage) -> Bool {
        message.is(MMonMgrReport.self) || message.is(MStatfs.self) || message.is(MGetPoolStats.self)
    }

    package func preprocess(_ request: Request) throws -> Bool {
        switch request.message.body {
        case let message as MStatfs:
            respond(message, request)
            return true
        case let message as MGetPoolStats:
            respond(message, request)
            return true
        case let message as MMonMgrReport:
            // The report comes from a manager that is not active any more.
            let active = activeManager()
            return message.gid != 0 && message.gid != active
        default: return true
        }
    }

    package func prepare(_ request: Request) throws -> RequestOutcome {
        guard let report = request.message.body as? MMonMgrReport else { return .replied }
        pending.digest = try PGMapDigest.decode(from: report.data)
        if report.serviceMap.readableBytes > 0 {
            // The service map is stored as it came, so it must be readable.
            _ = try ServiceMap.decode(from: report.serviceMap)
            pending.serviceMap = report.serviceMap
        }
        pending.progressEvents = report.progressEvents
        pendingChecks = report.healthChecks
        trackPools()
        return .changed()
    }

    private func respond(_ message: MStatfs, _ request: Request) {
        guard message.fsid == context.monmap.fsid else { return }
        let map = osdMap()
        let pool = message.dataPool.flatMap { map.pools[$0] == nil ? nil : $0 }
        if message.dataPool != nil && pool == nil { return }
        let space = digest.space(forPool: pool.flatMap { number in map.poolFacts.first { $0.id == number } })
        var reply = MStatfsReply()
        reply.fsid = message.fsid
        reply.version = lastCommitted
        reply.total = space.total
        reply.used = space.used
        reply.available = space.available
        reply.objectCount = space.objects
        context.reply(to: request, reply)
    }

    private func respond(_ message: MGetPoolStats, _ request: Request) {
        guard message.fsid == context.monmap.fsid else { return }
        var reply = MGetPoolStatsReply()
        reply.paxos.version = lastCommitted
        reply.fsid = message.fsid
        reply.isPerPool = digest.usesPerPoolStats
        for name in message.pools {
            guard let pool = osdMap().pool(named: name),
                let stat = digest.poolSum[Int32(truncatingIfNeeded: pool)]
            else { continue }
            reply.poolStats[name] = stat
        }
        context.reply(to: request, reply)
    }

    // MARK: Subscriptions

    /// Sends the service map to a session that does not have it yet (`check_sub`).
    package func checkSubscriptions(of session: Session) {
        guard var subscription = session.subscriptions["servicemap"],
            subscription.next <= UInt64(serviceMap.epoch)
        else { return }
        context.push(MServiceMap(serviceMap: serviceMap), to: session)
        subscription.next = UInt64(serviceMap.epoch) + 1
        session.subscriptions["servicemap"] = subscription.isOneTime ? nil : subscription
    }
}
