import CephCluster
import CephCommon
import CephEncoding
import StoreContents

/// Finds manager modules that are no longer enabled.
enum LostModules {
    static func find(_ before: ClusterState, _ now: ClusterState) throws -> [RestorableItem] {
        let present = try now.mgrMap
        return try before.mgrMap.modules.filter { !present.modules.contains($0) }.map { name in
            var script = RestoreScript()
            script.ceph("mgr", "module", "enable", name)
            return RestorableItem(.module, name, summary: "was enabled", script: script)
        }
    }
}

/// Finds health checks that are no longer muted.
enum LostMutes {
    static func find(_ before: ClusterState, _ now: ClusterState) throws -> [RestorableItem] {
        let (present, time) = (try now.mutes, StoreProfile(now.reader).lastChange ?? .zero)
        return try before.mutes.compactMap { code, mute -> RestorableItem? in
            // A mute that has expired since is not a loss.
            guard present[code] == nil, mute.expires.isZero || mute.expires > time else { return nil }
            let rest = mute.expires.isZero ? [] : ["\(mute.expires.seconds - time.seconds + 1)s"]
            var script = RestoreScript()
            script.ceph(["health", "mute", code] + rest + (mute.isSticky ? ["--sticky"] : []))
            return RestorableItem(
                .mute, code, summary: "was muted" + (rest.isEmpty ? "" : " until \(mute.expires)"),
                script: script)
        }
    }
}
