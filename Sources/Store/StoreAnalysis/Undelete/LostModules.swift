import CephEncoding
import CephTypes

/// Modules of the managers that were enabled.
enum LostModules {
    static func find(_ before: ClusterState, _ now: ClusterState) throws -> [LostThing] {
        let present = try now.mgrMap
        return try before.mgrMap.modules.filter { !present.modules.contains($0) }.map { name in
            var script = RestoreScript()
            script.ceph("mgr", "module", "enable", name)
            return LostThing(.module, name, summary: "was enabled", script: script)
        }
    }
}

/// Health checks that somebody did not want to hear of.
enum LostMutes {
    static func find(_ before: ClusterState, _ now: ClusterState) throws -> [LostThing] {
        let (present, time) = (try now.mutes, StoreProfile(now.reader).lastChange ?? .zero)
        return try before.mutes.compactMap { code, mute -> LostThing? in
            // One that has run out since is no loss.
            guard present[code] == nil, mute.expires.isZero || mute.expires > time else { return nil }
            let rest = mute.expires.isZero ? [] : ["\(mute.expires.seconds - time.seconds + 1)s"]
            var script = RestoreScript()
            script.ceph(["health", "mute", code] + rest + (mute.isSticky ? ["--sticky"] : []))
            return LostThing(
                .mute, code, summary: "was muted" + (rest.isEmpty ? "" : " until \(mute.expires)"),
                script: script)
        }
    }
}
