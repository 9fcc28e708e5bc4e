import CephCluster
import CephCommands
import CephEncoding
import CephPlacement

/// Rejects CRUSH maps that daemons or clients could not use, and rules that would crash or hang every OSD and
/// client, again after each restart.
struct CrushValidator: OSDMapComponent {
    let service: OSDMapService

    /// Checks that the cluster's clients and daemons can use a CRUSH map (`validate_crush_against_features`).
    func checkFeatures(of crush: CrushMap) throws {
        var changed = next
        changed.crush = crush
        let required = changed.requireMinCompatClient
        guard required == .unknown || changed.minCompatClient <= required else {
            throw CommandError(
                .invalid,
                "new crush map requires client version \(changed.minCompatClient) but"
                    + " require_min_compat_client is \(required)")
        }
        let features = changed.requiredFeatures(of: .mon).features.union(
            changed.requiredFeatures(of: .osd).features)
        do {
            try service.checkClusterFeatures(features)
        } catch let error as CommandError {
            throw CommandError(.invalid, "Could not change CRUSH: \(error.status)")
        }
    }

    /// The number of devices with which ceph-mon tests each rule, even an unused one.
    private static let usualDevices = 3

    /// Tries all rules of a new map, each with the size of its largest pool.
    func smokeTest(_ crush: CrushMap) throws {
        let sizes = Dictionary(
            next.pools.values.map { (Int($0.crushRule), Int($0.size)) }, uniquingKeysWith: max)
        let trials = crush.rules.indices.filter { crush.rule($0) != nil }.map {
            (rule: $0, devices: max(sizes[$0] ?? 0, Self.usualDevices))
        }
        try smokeTest(crush, trials)
    }

    /// Tries the rule that a pool is to have, with the size that it is to have.
    func smokeTest(rule: Int, size: Int) throws {
        try smokeTest(next.crush, [(rule, size)])
    }

    private func smokeTest(_ crush: CrushMap, _ trials: [(rule: Int, devices: Int)]) throws {
        guard context.options.bool(.mon_osd_crush_smoke_test), let hazard = crush.smokeTest(trials) else {
            return
        }
        func name(_ bucket: Int32) -> String { crush.itemNames[bucket] ?? String(bucket) }
        let failed = "crush smoke test failed:"
        switch hazard {
        case .missingBucket(let item, let parent):
            throw CommandError(
                .invalid, "\(failed) bucket \(name(parent)) contains bucket \(item), which does not exist"
            )
        case .cycle(let bucket):
            throw CommandError(.invalid, "\(failed) bucket \(name(bucket)) is below itself")
        case .endless(let number, let devices):
            let rule = crush.ruleNames[Int32(clamping: number)] ?? String(number)
            throw CommandError(
                .timedOut,
                "\(failed) rule \(rule) takes too long to find \(devices) devices; add failure domains, or lower its tries"
                    + " (set_choose_tries, choose_total_tries)")
        }
    }
}
