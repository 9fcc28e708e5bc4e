import CephCluster
import CephEncoding
import CephPlacement
import Monitor
import MonitorServices

/// The risks that clients or daemons can no longer use the cluster, although its data is intact.
struct AccessRisks {
    let before: SandboxState
    let after: SandboxState
    let clients: [ClientGroup]?
    let hasKeys: Bool

    var all: [PlanRisk] {
        let refused = droppedCiphers.isEmpty ? [] : keys(with: droppedCiphers)
        return [
            blocklistRisk,
            PlanRisk(
                .outage, "CAPS_REPLACED", keysWithOtherCaps, "cephx key",
                "with capabilities removed or replaced"),
            PlanRisk(
                .outage, "KEYS_LOCKED_OUT", refused, "cephx key", "with a cipher that is no longer allowed"),
        ].compactMap(\.self) + lockedOut
    }

    var gaps: [String] {
        cipherGaps
            + (clients != nil || addedFeatures == 0
                ? [] : ["whether clients support the new osdmap: the clients are unknown"])
    }

    private var cipherGaps: [String] {
        guard !droppedCiphers.isEmpty else { return [] }
        guard hasKeys else { return ["whether keys use a forbidden cipher: the keys could not be read"] }
        return after.hasMonitorKey
            ? [] : ["whether the mon. key uses a forbidden cipher: it is only in the monitors' keyring files"]
    }

    private var droppedCiphers: [CryptoKey.Kind] {
        before.monMap.ciphers.allowed.filter { !after.monMap.ciphers.allowed.contains($0) }
    }

    private func keys(with ciphers: [CryptoKey.Kind]) -> [String] {
        after.keys.filter { ciphers.contains($0.value.key.kind) }.keys.map(\.description)
    }

    private var addedFeatures: UInt64 {
        after.osdMap.requiredFeatures(of: .client).features.rawValue & ~before.osdMap.requiredFeatures(
            of: .client
        ).features.rawValue
    }

    /// The failover of an MDS or a manager fences the old daemon, which affects no client.
    private var blocklistRisk: PlanRisk? {
        let (old, new) = (before.osdMap, after.osdMap)
        let ranges = new.rangeBlocklist.keys.filter { !old.rangeBlocklist.contains($0) }
        let added =
            (ranges
            + new.blocklist.entries(notIn: old.blocklist).map(\.address).filter {
                !old.blocklist.contains($0)
            }).map(
                \.addressAndNonce)
        var replaced = before.fsMap.allInfo.filter { after.fsMap.info(ofGID: $0.key) == nil }.values.map(
            \.addresses)
        if before.mgrMap.activeGID != after.mgrMap.activeGID {
            replaced += [before.mgrMap.activeAddresses] + before.mgrMap.clients.map(\.addresses)
        }
        let isFailover = Set(replaced.flatMap(\.addresses).map(\.addressAndNonce)).isSuperset(of: added)
        return PlanRisk(
            isFailover ? .notice : .outage, "ADDRESS_BLOCKLISTED", added, "blocklist item", "added")
    }

    /// Capabilities are not compared by meaning, so only a grant that is appended counts as harmless.
    /// An MDS evicts older clients whose key has `root_squash` in any grant.
    private var keysWithOtherCaps: [String] {
        before.keys(changedIn: after).filter { name, old in
            guard let new = after.keys[name]?.capTexts else { return false }
            return !old.capTexts.allSatisfy { service, text in
                new.contains {
                    $0.service == service
                        && ($0.text == text
                            || $0.text.hasPrefix(text + ",") && !$0.text.contains("root_squash"))
                }
            }
        }.keys.map(\.description)
    }

    /// The connected clients that lack a feature which only the new OSD map requires.
    private var lockedOut: [PlanRisk] {
        let added = addedFeatures
        return (clients ?? []).filter {
            [.client, .mds, .mgr].contains($0.type) && added & ~$0.features.rawValue != 0
        }.map {
            let release = $0.features.namedRelease(at: after.monMap.encodingLevel)
            return PlanRisk(
                severity: .outage, code: "CLIENTS_LOCKED_OUT",
                message: "\(counted($0.count, "connected \($0.type.name)")) at \(release) locked out: "
                    + "the new map requires \(after.osdMap.minCompatClient)",
                items: ["0x" + String($0.features.rawValue, radix: 16)])
        }
    }
}
