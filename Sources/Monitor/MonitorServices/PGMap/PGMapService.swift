import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import CephPlacement
import ConsensusTypes
import NIOCore
import StoreModel

/// The state of PGs as a service of its own, as it was before luminous (jewel's src/mon/PGMonitor.h): in such clusters
/// OSDs report to the monitors, not to a manager.
///
/// The service stays dormant and writes nothing until its keys are in the store or an OSD reports to a monitor.
/// ``PGMapStorage`` describes the layout.
package final class PGMapService: ServiceState, PaxosService {
    /// The committed map.
    package private(set) var map = PGMap()
    private var pending = PGMap.Incremental()
    /// The sums of ``map`` together with the OSD map, cached until either changes.
    private var knownDigest: (digest: PGMapDigest, version: UInt64, osdEpoch: UInt32)?

    let osdMap: () -> OSDMap

    init(context: ServiceContext, osdMap: @escaping () -> OSDMap) {
        self.osdMap = osdMap
        super.init(context: context, name: StorePrefix.pgMap)
    }

    package static var commands: [Command<PGMapService>] { pgCommands }
    /// The service has no initial state; the first report creates it.
    package var hasInitialState: Bool { false }
    package func shouldStashFull() -> Bool { false }

    /// Whether this cluster's OSDs report to the monitors.
    package var hasStatistics: Bool { lastCommitted > 0 }

    /// The sums over all PGs; nil while the service is dormant.
    var digest: PGMapDigest? {
        guard hasStatistics else { return nil }
        let epoch = osdMap().epoch
        if let knownDigest, knownDigest.version == map.version, knownDigest.osdEpoch == epoch {
            return knownDigest.digest
        }
        let digest = map.makeDigest(for: osdMap().pgMapFacts)
        knownDigest = (digest, map.version, epoch)
        return digest
    }

    // MARK: State

    package func forgetState() { (map, knownDigest) = (PGMap(), nil) }

    package func updateFromPaxos() throws {
        guard hasStatistics, map.version != lastCommitted else { return }
        let source = StoredReports(store: store)
        let first = map.version + 1
        guard map.version > 0, map.version < lastCommitted, first >= firstCommitted else {
            map = try PGMap(storedIn: source)
            return
        }
        for version in first...lastCommitted {
            guard let value = try value(version) else {
                map = try PGMap(storedIn: source)
                return
            }
            let change: PGMapStorage.Change = try CephDecoder.decode(from: value, named: "pgmap/\(version)")
            try map.apply(PGMap.Incremental(version: version, change: change, in: source))
        }
    }

    package func checkNewest() throws {
        guard hasStatistics, let value = try value(lastCommitted) else { return }
        _ = try CephDecoder.decode(PGMapStorage.Change.self, from: value, named: "pgmap/\(lastCommitted)")
    }

    /// Never called: the service has no initial state.
    package func createInitial() throws {}

    package func createPending() throws {
        pending = PGMap.Incremental(version: map.version + 1)
        pending.fullRatio = -1
        pending.nearfullRatio = -1
    }

    package func encodePending(into transaction: inout StoreTransaction) throws {
        pending.stamp = environment.now
        // The ratios moved into the OSD map with luminous; jewel reads them here.
        let osdMap = osdMap()
        if map.fullRatio != osdMap.fullRatio { pending.fullRatio = osdMap.fullRatio }
        if map.nearfullRatio != osdMap.nearFullRatio { pending.nearfullRatio = osdMap.nearFullRatio }
        let (change, edits) = pending.stored(features: context.quorum.terms.features)
        put(pending.version, CephEncoder.encode(change), into: &transaction)
        putLastCommitted(pending.version, into: &transaction)
        for edit in edits {
            if let value = edit.value {
                transaction.put(edit.prefix, edit.key, value)
            } else {
                transaction.erase(edit.prefix, edit.key)
            }
        }
        var next = map
        try next.apply(pending)
        encodeHealth(health(of: next), into: &transaction)
    }

    package func read(_ proposal: StoreTransaction) throws {
        _ = try next(PGMapStorage.Change.self, in: proposal)
    }

    private func health(of map: PGMap) -> HealthCheckMap {
        var checks = HealthCheckMap()
        let found = PGMapHealth(of: map, osdMap: osdMap().pgMapFacts, now: environment.now)
        for (code, check) in found.checks {
            checks.add(
                code, check.isError ? .error : .warning, check.summary, count: check.count,
                detail: check.detail)
        }
        return checks
    }

    /// Keeps 500 versions, the default of `mon_max_pgmap_epochs`, an option that 16.2 no longer has.
    package var keptVersions: KeptVersions? { KeptVersions(500) }

    // MARK: OSD map

    package func postPaxosUpdate() {
        guard hasStatistics, context.quorum.isLeader, map.lastOSDMapEpoch != osdMap().epoch else { return }
        context.scheduler.atEndOfTurn(.encode) { [weak self] in self?.tick() }
    }

    /// Applies the changes of the OSD map to the PG map.
    package func tick() {
        let osdMap = osdMap()
        guard hasStatistics, isWriteable, map.lastOSDMapEpoch < osdMap.epoch,
            pending.osdMapEpoch < osdMap.epoch
        else { return }
        pending.follow(osdMap, from: map)
        pending.markStale(osdMap, in: map, now: environment.now)
        proposeWhenDue()
    }

    // MARK: Messages

    package func handles(_ message: any CephMessage) -> Bool { message.is(MPGStats.self) }

    package func preprocess(_ request: Request) throws -> Bool {
        guard let message = request.message.body as? MPGStats, message.fsid == context.monmap.fsid
        else { return true }
        return reporter(of: request) == nil
    }

    /// The OSD that sent a report; nil if the map has no such OSD.
    private func reporter(of request: Request) -> Int32? {
        let name = request.session.name
        guard name.type == .osd, let osd = Int32(exactly: name.number), osdMap().isUp(osd),
            osd >= 0, Int(osd) < osdMap().clientAddresses.count
        else { return nil }
        let known = osdMap().clientAddresses[Int(osd)]
        return known.legacyOrFront == request.session.addresses.legacyOrFront ? osd : nil
    }

    package func prepare(_ request: Request) throws -> RequestOutcome {
        guard let message = request.message.body as? MPGStats, let osd = reporter(of: request) else {
            return .replied
        }
        let report = PGReport(
            osd: osd, epoch: message.epoch, osdStat: message.osdStat,
            pgStats: message.pgStat.map { (id: $0.key, stat: $0.value) })
        var ack = MPGStatsAck()
        for (id, stat) in message.pgStat {
            ack.pgStat[id] = Pair(stat.reportedSeq, stat.reportedEpoch)
        }
        guard !hasStatistics || PGMap.Incremental.isNews(report, in: map) else {
            context.reply(to: request, ack)
            return .replied
        }
        if !hasStatistics, pending.osdMapEpoch == 0 { pending.follow(osdMap(), from: map) }
        pending.take(report, into: map, osdMap: osdMap())
        return .changed { [context] in context.reply(to: request, ack) }
    }
}

/// The stored reports. An unreadable one is an error only where it is used.
private struct StoredReports: PGMapStorage.Source {
    let store: any KeyValueReader

    func value(prefix: String, key: String) throws -> ByteBuffer? {
        try store.value(of: StoreKey(prefix, key))
    }

    func entries(prefix: String) throws -> [(key: String, value: ByteBuffer)] {
        try store.keys(of: prefix).compactMap { key in try value(prefix: prefix, key: key).map { (key, $0) } }
    }
}
