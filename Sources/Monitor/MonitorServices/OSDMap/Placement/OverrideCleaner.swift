import CephEncoding
import CephPlacement
import NIOCore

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
        checkedEpoch == committed.epoch ? OverrideScope(of: pending.incremental, on: committed) : nil
    }

    private var primer: PGTempPrimer? {
        settings.primesPGTemp
            ? PGTempPrimer(committed: committed, creating: service.pgCreation.creating) : nil
    }

    /// Starts a search if one is needed. Returns whether the pending map can be encoded now.
    func prepare() -> Bool {
        guard !isSearching else { return !isRunning }
        // The encoder reports a CRUSH map that cannot be decoded.
        guard (try? service.encodePendingCrush()) != nil else { return true }
        let (incremental, scope) = (pending.incremental, scope)
        let count =
            scope?.estimatedChecks(on: committed) ?? committed.pgTemp.count + committed.upmapCount
            + pending.newPGTemp.count
        // With other weights, CRUSH may exhaust its tries, which makes each check a hundred times slower.
        let isReweighted = !incremental.newWeight.isEmpty || incremental.crush.readableBytes > 0
        guard count > (isReweighted ? 0 : Self.inlineLimit) else { return true }
        isRunning = true
        context.scheduler.compute {
            [committed, next, primer, withPrimaries = context.has(.primaryUpmapCleanup)] in
            Self.find(
                after: incremental, from: committed, to: next, primer, checksAll: scope == nil,
                withPrimaries: withPrimaries)
        } completion: { [self, began = term] result in
            guard term == began else { return }
            (isRunning, search) = (false, result)
            context.emit(.proposalDue)
        }
        return !isRunning
    }

    private static func find(
        after incremental: OSDMap.Incremental, from committed: OSDMap, to next: OSDMap,
        _ primer: PGTempPrimer?, checksAll: Bool,
        withPrimaries: Bool
    ) -> Search {
        var (search, incremental) = (Search(incremental: incremental), incremental)
        var next = next
        search.primed = primer?.entries(after: incremental, next: next) ?? [:]
        for (pg, osds) in search.primed {
            (incremental.newPGTemp[pg], next.pgTemp[pg]) = (osds, osds.isEmpty ? nil : osds)
        }
        let scope = checksAll ? nil : OverrideScope(of: incremental, on: committed)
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

    func prime(searched search: Search?) {
        let entries = search?.primed ?? primer?.entries(after: pending.incremental, next: next) ?? [:]
        service.drafts.add { for (pg, osds) in entries { $0.setPGTemp(of: pg, to: osds) } }
    }

    func clean(_ changes: inout OSDMap.Incremental, searched search: Search?) {
        let scope = search.map { OverrideScope(only: $0.failing) } ?? scope
        let (temporaries, upmaps) = (scope?.temporaries(of: next) ?? next, scope?.upmaps(of: next) ?? next)
        inlineChecks += temporaries.pgTemp.count + upmaps.upmapCount
        changes.cleanTemporaries(old: committed, next: temporaries)
        let before = changes
        if upmaps.upmapCount > 0 {
            changes.cleanUpmaps(next: upmaps, withPrimaries: context.has(.primaryUpmapCleanup))
        }
        // A corrected upmap can make a pg_temp useless, which the next epoch must find.
        checkedEpoch = changes == before ? next.epoch : nil
    }

    func createPending() { search = nil }

    func onRestart() { (checkedEpoch, search, isRunning, term) = (nil, nil, false, term + 1) }
}
