import CephCluster
import CephCommands
import CephCommon
import CephEncoding
import CephPlacement
import ConsensusTypes
import NIOCore
import StoreModel

/// Builds the first OSD map of a new cluster.
struct InitialOSDMap: OSDMapComponent {
    let service: OSDMapService

    /// A new cluster's map: no OSDs, no pools, the default CRUSH tree, rule and erasure code profile.
    func make() throws -> OSDMap {
        var initial = try initialMap()
        initial.epoch = 1
        initial.fsid = context.monmap.fsid
        initial.created = environment.now
        initial.modified = initial.created
        initial.flags.formUnion([.sortBitwise, .recoveryDeletes, .purgedSnapDirs, .pgLogHardLimit])
        initial.fullRatio = settings.fullRatio
        initial.backfillFullRatio = settings.backfillFullRatio
        initial.nearFullRatio = settings.nearFullRatio
        initial.requireOSDRelease = initialOSDRelease
        let wanted = context.options.string(.mon_osd_initial_require_min_compat_client)
        guard let release = CephRelease(name: wanted) else {
            throw MonitorStartError(
                "mon_osd_initial_require_min_compat_client names an unknown release: \(wanted)")
        }
        initial.requireMinCompatClient = release
        return initial
    }

    /// The cluster's release, or an earlier release if `mon_debug_no_require_*` options prepare an upgrade test.
    private var initialOSDRelease: CephRelease {
        let options = context.options
        func isLeftOut(_ option: BoolOption) -> Bool {
            options.table.option(named: option.rawValue) != nil && options.bool(option)
        }
        let steps: [(CephRelease, BoolOption)] = [
            (.umbrella, .mon_debug_no_require_umbrella), (.tentacle, .mon_debug_no_require_tentacle),
            (.squid, .mon_debug_no_require_squid),
            (.reef, .mon_debug_no_require_reef), (.quincy, .mon_debug_no_require_quincy),
            (.pacific, .mon_debug_no_require_pacific),
        ]
        return steps.reduce(context.release) { release, step in
            release == step.0 && isLeftOut(step.1) ? CephRelease(rawValue: release.rawValue - 1) : release
        }
    }

    /// The map that mkfs was given with `--osdmap`, or the default one.
    private func initialMap() throws -> OSDMap {
        if let given = try store.value(of: .init(StorePrefix.mkfs, "osdmap")), given.readableBytes > 0 {
            return try OSDMap.decode(from: given)
        }
        var initial = OSDMap()
        initial.crush = try .initial(
            failureDomain: context.options.int(.osd_crush_chooseleaf_type))
        do {
            initial.erasureCodeProfiles["default"] = try service.erasureCodes.defaultProfile
        } catch {
            environment.log(-1, .mon, "cannot create the default erasure code profile: \(error.status)")
        }
        return initial
    }
}

extension CrushMap {
    /// The CRUSH map of a new cluster: a root without contents, and a rule for replicated pools
    /// (`OSDMap::build_simple_crush_map`).
    /// - Parameter failureDomain: the type of bucket that keeps copies apart.
    static func initial(failureDomain: Int32) throws -> CrushMap {
        var crush = CrushMap()
        let types = [
            "osd", "host", "chassis", "rack", "row", "pdu", "pod", "room", "datacenter", "zone", "region",
            "root",
        ]
        for (number, name) in types.enumerated() { crush.typeNames[Int32(number)] = name }
        let root = try crush.addBucket(type: UInt16(types.count - 1))
        crush.itemNames[root] = "default"
        try crush.addSimpleRule(
            named: "replicated_rule", root: "default", failureDomain: crush.typeNames[failureDomain] ?? "osd",
            isFirstN: true, type: CrushRule.replicated)
        crush.finalize()
        return crush
    }
}
