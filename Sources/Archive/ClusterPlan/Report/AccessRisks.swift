import CephEncoding
import CephTypes
import Monitor

/// The risks that clients or daemons can no longer use the cluster, although its data is intact.
struct AccessRisks {
    private let before: SandboxState
    private let after: SandboxState
    private let clients: [ClientGroup]

    init(before: SandboxState, after: SandboxState, clients: [ClientGroup]) {
        (self.before, self.after, self.clients) = (before, after, clients)
    }

    var all: [PlanRisk] {
        let others = [
            PlanRisk("FS_CLOSED", closedFilesystems, "file system", "closed to some or all clients"),
            PlanRisk("ADDRESS_BLOCKLISTED", blocklisted, "blocklist item", "added"),
            PlanRisk(
                "CAPS_REPLACED", keysWithOtherCaps, "cephx key", "with capabilities removed or replaced"),
        ]
        return (monitors + others).compactMap(\.self) + lockedOut
    }

    private var monitors: [PlanRisk?] {
        let (old, new) = (before.monMap, after.monMap)
        let removed = old.ranks.filter { new.monitors[$0] == nil }
        let moved = old.ranks.filter { name in
            guard let addresses = new.monitors[name]?.publicAddresses.addresses else { return false }
            return old.monitors[name]?.publicAddresses.addresses.contains(where: addresses.contains) != true
        }
        let added = new.ranks.filter { old.monitors[$0] == nil }
        let needed = new.count - added.count < new.majority ? added : []
        return [
            PlanRisk("MON_NEEDED", needed, "new monitor", "without which there is no quorum"),
            PlanRisk("MON_REMOVED", removed, "monitor", "removed"),
            PlanRisk("MON_MOVED", moved, "monitor", "moved to another address"),
        ]
    }

    private var closedFilesystems: [String] {
        after.fsMap.filesystems.compactMap { id, filesystem in
            guard let old = before.fsMap.filesystems[id]?.mdsMap else { return nil }
            let new = filesystem.mdsMap
            let requiresMore = FSFeatures.names(at: .newest).indices.contains {
                new.requiredClientFeatures.contains($0) && !old.requiredClientFeatures.contains($0)
            }
            let refusesAll = new.flags.subtracting(old.flags).contains(.refuseClientSession)
            return requiresMore || refusesAll || new.maxMDS == 0 && old.maxMDS > 0 ? new.fsName : nil
        }
    }

    private var blocklisted: [String] {
        let (old, new) = (before.osdMap, after.osdMap)
        return
            (new.rangeBlocklist.keys.filter { !old.rangeBlocklist.contains($0) }
            + new.blocklist.sorted.map(\.address).filter { !old.blocklist.contains($0) }).map(
                \.addressAndNonce)
    }

    /// Capabilities are not compared by meaning, so only a grant that is appended counts as harmless.
    private var keysWithOtherCaps: [String] {
        before.keys.filter { name, old in
            guard let new = after.keys[name]?.capTexts else { return false }
            return !old.capTexts.allSatisfy { service, text in
                new.contains { $0.service == service && ($0.text == text || $0.text.hasPrefix(text + ",")) }
            }
        }.keys.map(\.description)
    }

    /// The connected clients that lack a feature which only the new OSD map requires.
    private var lockedOut: [PlanRisk] {
        let old = before.osdMap.requiredFeatures(of: .client).features.rawValue
        let added = after.osdMap.requiredFeatures(of: .client).features.rawValue & ~old
        return clients.filter {
            [.client, .mds, .mgr].contains($0.type) && added & ~$0.features.rawValue != 0
        }.map {
            let release = $0.features.namedRelease(at: after.monMap.level)
            return PlanRisk(
                code: "CLIENTS_LOCKED_OUT",
                message: "\(counted($0.count, "connected \($0.type.name)")) at \(release) locked out: "
                    + "the new map requires \(after.osdMap.minCompatClient)",
                items: ["0x" + String($0.features.rawValue, radix: 16)])
        }
    }
}
