import CephCluster
import CephEncoding
import StoreContents

extension StoreRebuild {
    /// Says why nobody could administer the rebuilt cluster with cephx, and what to do; nil if `client.admin` can.
    package var lockout: String? {
        let admin = AuthEntityName(.client, "admin")
        guard let auth = keys.keys[admin] else {
            return "the rebuilt store has no key of \(admin); pass a keyring that has it with --keyring"
        }
        guard auth.canGrantCapabilities(as: admin) else {
            return
                "\(admin) may not administer the rebuilt cluster; give it its capabilities with 'ceph-authtool KEYRING -n "
                + "\(admin) --cap mon \"allow *\" --cap osd \"allow *\" --cap mds \"allow *\" --cap mgr \"allow *\"'"
        }
        guard !monMap.ciphers.allowed.contains(auth.key.kind) else { return nil }
        return
            "the given monmap does not allow the \(auth.key.kind) key of \(admin); pass the current key, or a map that was "
            + "edited with 'monmaptool --auth-allowed-ciphers aes,aes256k FILE'"
    }

    /// Says that `mon_initial_members` would keep the monitors from forming their first quorum; nil if it would not.
    package var initialMembersWarning: String? {
        let members = options.string(.mon_initial_members).split { " ,;=\t".contains($0) }.map(String.init)
        guard let missing = members.first(where: { !monMap.contains($0) }) else { return nil }
        return
            "mon_initial_members names \(missing), but the monitors are \(monMap.nameList), so they may form no quorum; "
            + "run rebuild again, and pass their names with --mon-ids"
    }

    /// Names the OSDs whose keyrings were missing when their maps were collected; nil if there are none.
    package var missingKeysWarning: String? {
        guard !entitiesWithoutKey.isEmpty else { return nil }
        let names = entitiesWithoutKey.map(\.description).joined(separator: ", ")
        return
            "the rebuilt store has no usable key of \(names); add each with its capabilities to the keyring, and run rebuild again"
    }

    /// Names the keys for which a cluster that knows a secure cipher allows the weak one; nil if there are none.
    package var weakKeysWarning: String? {
        let weak = keys.keys.filter { !$0.value.key.kind.isSecure }.map(\.key)
        guard monMap.hasCiphers, monMap.ciphers.allowed.contains(.aes), let first = weak.first else {
            return nil
        }
        let others = weak.count > 1 ? " and \(weak.count - 1) more" : ""
        return
            "the rebuilt cluster allows the weak cipher aes (CVE-2025-30156), for the key of \(first)\(others)"
    }
}

extension EntityAuth {
    fileprivate func canGrantCapabilities(as name: AuthEntityName) -> Bool {
        guard let text = cap(for: "mon"), let cap = try? MonCap(text) else { return false }
        return cap.grants.contains(where: \.allowsAll)
            || cap.isCapable(
                name, service: "auth", command: "auth caps", needs: [.read, .write, .execute],
                peer: EntityAddress())
    }
}
