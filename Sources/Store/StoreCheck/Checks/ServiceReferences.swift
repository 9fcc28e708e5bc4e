import CephCluster
import CephCommon
import CephEncoding
import CephPlacement
import StoreContents
import ToolAdvice

/// The references from the state of one service to that of another. A recovery or repair may combine states of different ages.
package struct ServiceReferences {
    let monMap: MonMap
    let osdMap: OSDMap
    let fsMap: FSMap
    let mgrMap: MgrMap
    let gateways: NVMeofMap
    let keys: CephMap<AuthEntityName, EntityAuth>

    package init(
        monMap: MonMap, osdMap: OSDMap, fsMap: FSMap, mgrMap: MgrMap, gateways: NVMeofMap,
        keys: CephMap<AuthEntityName, EntityAuth>
    ) {
        self.monMap = monMap
        self.osdMap = osdMap
        self.fsMap = fsMap
        self.mgrMap = mgrMap
        self.gateways = gateways
        self.keys = keys
    }

    package var findings: [Finding] {
        fsMap.filesystems.values.map(\.mdsMap).filter(\.enabled).flatMap(pools(of:))
            + osdMap.brokenPoolReferences.map {
                Finding(
                    .warning, StorePrefix.osdMap, $0,
                    fix: .advice("create what is missing, or change the pool"))
            }
            + fencing + sites + gatewayPools + daemonKeys
    }

    private static let rebuild = Finding.Fix.advice(
        "replace this monitor; if no other has an intact store, run `\(ToolCommand.recover)`")

    private func pools(of map: MDSMap) -> [Finding] {
        ([("metadata", map.metadataPool)] + map.dataPools.map { ("data", $0) }).compactMap { role, id in
            let use = "file system '\(map.fsName)' uses pool \(id)"
            guard let pool = osdMap.pools[id] else {
                return Finding(
                    .error, StorePrefix.mdsMap,
                    "\(use), which does not exist, so `ceph fs ls` aborts ceph-mon",
                    fix: Self.rebuild)
            }
            guard pool.applicationMetadata["cephfs"]?[role] != map.fsName else { return nil }
            // The pools of old file systems have never had the tag.
            return Finding(
                .info, StorePrefix.mdsMap,
                "\(use), which lacks the tag cephfs \(role)=\(map.fsName) that capabilities may require")
        }
    }

    /// After a failover, the new daemon waits for the osdmap that fences the old one. That map may be the next to be committed.
    private var fencing: [Finding] {
        ([(StorePrefix.mgr, mgrMap.lastFailureOSDEpoch)]
            + fsMap.filesystems.values.map { (StorePrefix.mdsMap, $0.mdsMap.lastFailureOSDEpoch) })
            .filter { Int($1) > Int(osdMap.epoch) + 1 }
            .map {
                Finding(
                    .warning, $0, "refers to osdmap e\($1), but the newest is e\(osdMap.epoch)",
                    fix: Self.rebuild)
            }
    }

    private var sites: [Finding] {
        guard monMap.stretchModeEnabled else { return [] }
        guard osdMap.stretchModeEnabled, monMap.contains(monMap.tiebreakerMonitor) else {
            let fault = osdMap.stretchModeEnabled ? "its tiebreaker is not a member" : "the osdmap is not"
            return [
                Finding(.error, StorePrefix.monMap, "is in stretch mode, but \(fault)", fix: Self.rebuild)
            ]
        }
        let type = osdMap.crush.typeNames[osdMap.stretchModeBucket] ?? "site"
        return monMap.monitors.filter { name, info in
            name != monMap.tiebreakerMonitor
                && info.crushLocation[type].flatMap { osdMap.crush.item(named: $0) } == nil
        }.keys.map {
            Finding(
                .warning, StorePrefix.monMap,
                "mon.\($0) is in no \(type) of the CRUSH map, so it serves no OSD",
                fix: .advice("ceph mon set_location NAME \(type)=SITE"))
        }
    }

    private var gatewayPools: [Finding] {
        gateways.groups.filter { !$0.value.gateways.isEmpty && osdMap.pool(named: $0.key.first) == nil }.keys
            .map {
                Finding(
                    .warning, StorePrefix.gateways, "gateways use pool '\($0.first)', which does not exist",
                    fix: .advice("remove them with `ceph nvme-gw delete`"))
            }
    }

    private var daemonKeys: [Finding] {
        let running =
            osdMap.osdNumbers.filter(osdMap.isUp).map { AuthEntityName(.osd, "\($0)") }
            + fsMap.allInfo.values.map { AuthEntityName(.mds, $0.name) }
            + mgrMap.allNames.map { AuthEntityName(.mgr, $0) }
        let missing = running.filter { !keys.contains($0) }
        guard let first = missing.first else { return [] }
        // Without cephx, no daemon needs a key.
        return [
            Finding(
                missing.count == running.count ? .info : .warning, StorePrefix.auth,
                "\(first) is running without a key\(andOthers(missing.count))",
                fix: .advice("ceph auth add NAME -i KEYRING; ceph auth caps NAME CAPABILITIES"))
        ]
    }
}

extension StoreChecker {
    mutating func checkReferences() {
        let state = ClusterState(reader)
        do {
            guard let monMap: MonMap = try state.newest(StorePrefix.monMap),
                case let osdMap = try state.osdMap,
                osdMap.epoch > 0
            else { return }
            let references = try ServiceReferences(
                monMap: monMap, osdMap: osdMap, fsMap: state.fsMap, mgrMap: state.mgrMap,
                gateways: state.newest(StorePrefix.gateways) ?? NVMeofMap(), keys: state.keys)
            for finding in references.findings { list.add(finding) }
        } catch {
            list.add(.info, "references", "the references between services were not checked: \(error)")
        }
    }
}
