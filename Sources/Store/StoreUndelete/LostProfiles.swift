import CephEncoding
import CephPlacement
import StoreHistory

/// Finds changed or removed erasure code profiles.
enum LostProfiles {
    static func find(_ before: OSDMap, _ now: OSDMap) -> [RestorableItem] {
        before.erasureCodeProfiles.compactMap { name, profile -> RestorableItem? in
            let present = now.erasureCodeProfiles[name]
            guard present != profile else { return nil }
            var script = RestoreScript()
            if present != nil {
                let users = now.pools.filter { $0.value.erasureCodeProfile == name }.keys.map {
                    now.poolNames[$0] ?? "\($0)"
                }
                if !users.isEmpty {
                    script.remark(
                        "These pools use the current profile, so the restored profile must suit them: \(users.joined(separator: ", "))"
                    )
                }
            }
            script.ceph(words(name, profile, replaces: present != nil, before.requireOSDRelease))
            return RestorableItem(
                .profile, name, isChanged: present != nil, summary: profile.pairsText, script: script)
        }
    }

    static func words(
        _ name: String, _ profile: CephMap<String, String>, replaces: Bool = false, _ release: CephRelease
    ) -> [String] {
        ["osd", "erasure-code-profile", "set", name] + profile.map { "\($0.key)=\($0.value)" }
            + (replaces ? ["--force"] : []) + (replaces && release >= .reef ? ["--yes-i-really-mean-it"] : [])
    }
}
