import CephEncoding
import CephPlacement

/// Removes the pg_temp entries and upmaps that are invalid or useless in the next map. If thousands need a check, another
/// thread finds the few that fail it, while the monitor answers its peers and serves reads.
final class OverrideCleaner: OSDMapComponent {
    /// The pg_temp entries to set with an incremental, and the PGs that then fail the check.
    struct Search: Sendable {
        fileprivate let incremental: OSDMap.Incremental
        fileprivate var primed = CephMap<PGID, [Int32]>()
        fileprivate var failing: Set<PGID> = []
    }

    /// The most PGs that are worth checking on the monitor's thread.
    static let inlineLimit = 1024

    unowned let service: OSDMapService
    /// The last epoch whose pg_temp entries and upmaps this leader has checked.
    private var checkedEpoch: UInt32?
    private var search: Search?
    private var isRunning = false
    /// Counts elections, to recognize the result of an earlier term.
    private var term = 0
    /// The number of entries that the monitor's thread has checked.
    private(set) var inlineChecks = 0

    init(service: OSDMapService) { self.service = service }

    /// Whether the pending map must not change, because a search depends on it.
    var isSearching: Bool { isRunning || search != nil }

    private var scope: OverrideScope? {
        checkedEpoch == map.epoch ? OverrideScope(of: pending.incremental, on: map) : nil
    }

    private var primer: PGTempPrimer? {
        settings.primesPGTemp ? PGTempPrimer(map: map, creating: service.pgCreation.creating) : nil
    }

    /// Starts a search if one is needed. Returns whether the pending map can be encoded now.
    func prepare() -> Bool {
        guard !isSearching else { return !isRunning }
        let (incremental, scope) = (pending.incremental, scope)
        let count =
            scope?.estimatedChecks(on: map) ?? map.pgTemp.count + map.upmapCount + pending.newPGTemp.count
        // With other weights, CRUSH may exhaust its tries, which makes each check a hundred times slower.
        let isReweighted = !incremental.newWeight.isEmpty || incremental.crush.readableBytes > 0
        guard count > (isReweighted ? 0 : Self.inlineLimit) else { return true }
        isRunning = true
        context.scheduler.compute { [map, primer, withPrimaries = context.has(.primaryUpmapCleanup)] in
            Self.find(
                after: incremental, on: map, primer, checksAll: scope == nil, withPrimaries: withPrimaries)
        } completion: { [self, began = term] result in
            guard term == began else { return }
            (isRunning, search) = (false, result)
            context.emit(.proposalDue)
        }
        return !isRunning
    }

    private static func find(
        after incremental: OSDMap.Incremental, on map: OSDMap, _ primer: PGTempPrimer?, checksAll: Bool,
        withPrimaries: Bool
    ) -> Search {
        var (search, incremental) = (Search(incremental: incremental), incremental)
        incremental.newState.removeAll { $0.value.isEmpty }
        // The encoder reports an incremental that does not apply.
        guard var next = try? map.applying(incremental) else { return search }
        search.primed = primer?.entries(after: incremental) { next } ?? [:]
        for (pg, osds) in search.primed {
            (incremental.newPGTemp[pg], next.pgTemp[pg]) = (osds, osds.isEmpty ? nil : osds)
        }
        let scope = checksAll ? nil : OverrideScope(of: incremental, on: map)
        var corrections = OSDMap.Incremental()
        corrections.cleanTemporaries(old: next, next: scope?.temporaries(of: next) ?? next)
        corrections.cleanUpmaps(next: scope?.upmaps(of: next) ?? next, withPrimaries: withPrimaries)
        search.failing = corrections.overriddenPGs
        return search
    }

    /// Returns the finished search, unless the pending map has changed since it began.
    func takeSearch() -> Search? {
        search.take().flatMap { $0.incremental == pending.incremental ? $0 : nil }
    }

    func prime(searched search: Search?) throws {
        let entries =
            try search?.primed ?? primer?.entries(after: pending.incremental) { try service.pendingMap() }
        for (pg, osds) in entries ?? [:] { pending.setPGTemp(of: pg, to: osds) }
    }

    func clean(in next: OSDMap, searched search: Search?) {
        let scope = search.map { OverrideScope(only: $0.failing) } ?? scope
        let (temporaries, upmaps) = (scope?.temporaries(of: next) ?? next, scope?.upmaps(of: next) ?? next)
        inlineChecks += temporaries.pgTemp.count + upmaps.upmapCount
        pending.cleanTemporaries(old: map, next: temporaries)
        let before = pending.incremental
        if upmaps.upmapCount > 0 {
            pending.cleanUpmaps(next: upmaps, withPrimaries: context.has(.primaryUpmapCleanup))
        }
        // A corrected upmap can make a pg_temp useless, which the next epoch must find.
        checkedEpoch = pending.incremental == before ? pending.epoch : nil
    }

    func onRestart() { (checkedEpoch, search, isRunning, term) = (nil, nil, false, term + 1) }
}
