import CephCluster
import CephEncoding
import CephPlacement
import Consensus

@testable import Monitor
@testable import MonitorServices

/// Checks on one monitor that each replaced MDS, manager and gateway is blocklisted in an epoch that its successor waits for.
struct FencingWatch {
    private struct Maps {
        let osds: OSDMap
        let fileSystems: FSMap
        let managers: MgrMap
        let gateways: CephMap<String, NVMeofGateway>

        init(of monitor: Monitor) {
            osds = monitor.osdMap
            fileSystems = monitor.services.fileSystems.map
            managers = monitor.services.managers.map
            gateways = monitor.services.gateways.map.groups[PlayedGateway.key]?.gateways ?? [:]
        }
    }

    private struct Replacement {
        let kind: String
        let addresses: [EntityAddress]
        let awaitedEpoch: UInt32
    }

    private let monitor: Monitor
    private var last: Maps
    private var lastVersion: UInt64 = 0
    /// The kinds of daemons that were replaced.
    private(set) var replacedKinds: Set<String> = []

    init(_ monitor: Monitor) {
        self.monitor = monitor
        last = Maps(of: monitor)
    }

    /// - Returns: the violations in the commits since the last call.
    mutating func check() -> [String] {
        guard monitor.paxos.lastCommitted != lastVersion else { return [] }
        lastVersion = monitor.paxos.lastCommitted
        let now = Maps(of: monitor)
        defer { last = now }
        let replacements = replacedMDS(now) + replacedManager(now) + replacedGateways(now)
        replacedKinds.formUnion(replacements.map(\.kind))
        return replacements.filter { !isFenced($0, in: now.osds) }.map {
            "\($0.kind) \($0.addresses) is not blocklisted in e\($0.awaitedEpoch); the osdmap is e\(now.osds.epoch)"
        }
    }

    private func isFenced(_ replacement: Replacement, in map: OSDMap) -> Bool {
        replacement.awaitedEpoch > last.osds.epoch && replacement.awaitedEpoch <= map.epoch
            && replacement.addresses.allSatisfy { map.blocklist.contains($0.with(kind: .any)) }
    }

    private func replacedMDS(_ now: Maps) -> [Replacement] {
        last.fileSystems.filesystems.flatMap { fscid, filesystem in
            let epoch = now.fileSystems.filesystems[fscid]?.mdsMap.lastFailureOSDEpoch ?? 0
            return filesystem.mdsMap.info.values.filter { now.fileSystems.info(ofGID: $0.globalID) == nil }
                .map { Replacement(kind: "MDS", addresses: $0.addresses.addresses, awaitedEpoch: epoch) }
        }
    }

    private func replacedManager(_ now: Maps) -> [Replacement] {
        guard last.managers.activeGID != 0, now.managers.activeGID != last.managers.activeGID else {
            return []
        }
        let addresses = last.managers.activeAddresses.addresses
        return [
            Replacement(kind: "manager", addresses: addresses, awaitedEpoch: now.managers.lastFailureOSDEpoch)
        ]
    }

    private func replacedGateways(_ now: Maps) -> [Replacement] {
        last.gateways.compactMap { name, old in
            guard old.availability == .available, now.gateways[name]?.availability == .unavailable,
                let heir = now.gateways.values.first(where: { $0.states[old.groupID] == .awaitsBlocklist }),
                last.gateways.values.allSatisfy({ $0.states[old.groupID] != .awaitsBlocklist })
            else { return nil }
            return Replacement(
                kind: "gateway",
                addresses: old.subsystems.flatMap(\.namespaces).compactMap { EntityAddress($0.nonce) },
                awaitedEpoch: heir.blocklistings[old.groupID]?.osdEpoch ?? 0)
        }
    }
}
