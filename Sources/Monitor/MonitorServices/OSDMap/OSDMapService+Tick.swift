import CephEncoding
import CephPlacement
import ConsensusTypes

extension OSDMapService {
    /// The leader's periodic work: marks silent OSDs down and down OSDs out, expires blocklist entries, records purged
    /// snapshots, and checks pool quotas.
    package func tick() {
        guard isActive, isWriteable else { return }
        storeGuard.updateFreeze()
        guard !storeGuard.isFrozen else { return }
        changeWithoutRequest(stretch.reconcileSites)
        changeWithoutRequest(timeouts.markSilentOSDsDown)
        changeWithoutRequest(failures.checkFailures)
        changeWithoutRequest {
            try history.loadManifest()
            return try history.isPruneDue()
        }
        changeWithoutRequest { timeouts.markDownOSDsOut() }
        changeWithoutRequest(expiries.removeExpiredEntries)
        changeWithoutRequest { try snapshots.takePurgedSnaps(dependencies.digest().purgedSnaps) }
        changeWithoutRequest(PoolQuotas(service: self).updateQuotaFlags)
        if !pending.newPGTemp.isEmpty { proposeNow() }
    }

    /// Makes a change that no request has asked for. If it must wait for the next round, the tick runs again then.
    /// - Parameter change: returns whether a proposal is needed.
    package func changeWithoutRequest(_ change: () throws -> Bool) {
        do {
            if try drafts.apply(change) { proposeNow() }
        } catch is Retry {
            isTickDue = true
        } catch {
            environment.log(0, .mon, "osdmap: tick failed: \(error)")
        }
    }
}
