import CephEncoding

extension OSDMapService {
    /// The leader's periodic work: marks silent OSDs down and down OSDs out, expires blocklist entries, records purged
    /// snapshots, and checks pool quotas.
    package func tick() {
        guard isActive, isWriteable else { return }
        storeGuard.updateFreeze()
        guard !storeGuard.isFrozen else { return }
        stretch.reconcileSites()
        do {
            try history.loadManifest()
            var changed = timeouts.markSilentOSDsDown()
            if failures.checkFailures() { changed = true }
            if try history.isPruneDue() { changed = true }
            if timeouts.markDownOSDsOut() { changed = true }
            if expireBlocklist() { changed = true }
            if try snapshots.takePurgedSnaps(dependencies.digest().purgedSnaps) { changed = true }
            if PoolQuotas(service: self).updateQuotaFlags() { changed = true }
            if changed || !pending.newPGTemp.isEmpty { proposeNow() }
        } catch {
            environment.log(0, .mon, "osdmap: tick failed: \(error)")
        }
    }
}
