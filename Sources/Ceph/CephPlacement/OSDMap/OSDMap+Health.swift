import CephCommon
import CephEncoding

extension OSDMap {
    /// The options that decide what is reported (src/common/options).
    public struct HealthOptions: Equatable, Sendable {
        /// `osd_failsafe_full_ratio`. A value above 1 is a percentage.
        public var failsafeFullRatio: Float = 0.97
        /// `mon_warn_on_legacy_crush_tunables` and `mon_crush_min_required_version`.
        public var warnsOnLegacyTunables = true
        public var minRequiredCrushVersion = "hammer"
        /// `mon_warn_on_crush_straw_calc_version_zero`
        public var warnsOnStrawCalcVersionZero = true
        /// `mon_warn_on_cache_pools_without_hit_sets`
        public var warnsOnCachePoolsWithoutHitSets = true
        /// `mon_warn_on_pool_pg_num_not_power_of_two`
        public var warnsOnOddPGCounts = true
        /// `mon_warn_on_pool_no_redundancy`
        public var warnsOnNoRedundancy = true
        /// `mon_warn_on_degraded_stretch_mode`
        public var warnsOnDegradedStretchMode = true
        /// The cluster's release, which determines the checks that run.
        public var release = CephRelease.pacific
        /// `mon_stretch_max_bucket_weight_delta`, since release 20. Earlier releases require equal site
        /// weights.
        public var maxSiteWeightDelta = 0.0
        /// `public_network`, against which OSD addresses are checked since release 18; empty for no check.
        public var publicNetwork = ""
        /// The FileStore OSDs to warn about (`mon_warn_on_filestore_osds`, releases 17 and 18).
        public var fileStoreOSDs: Set<Int32> = []

        public init() {}
    }

    /// The map's health checks, as the monitors report them (`OSDMap::check_health`).
    public func healthChecks(_ options: HealthOptions = HealthOptions()) -> HealthCheckMap {
        var checks = HealthCheckMap()
        addDownChecks(to: &checks)
        addScrubFlagChecks(to: &checks)
        addRatioChecks(options, to: &checks)
        addFullOSDChecks(to: &checks)
        addFlagChecks(to: &checks)
        addCrushChecks(options, to: &checks)
        addReleaseChecks(options, to: &checks)
        addPoolChecks(options, to: &checks)
        addStretchChecks(options, to: &checks)
        addNetworkCheck(options, to: &checks)
        return checks
    }

    private func name(of pool: Int64) -> String { poolNames[pool] ?? "<unknown>" }

    /// Reports the scrub flags of single pools, as information only.
    private func addScrubFlagChecks(to checks: inout HealthCheckMap) {
        var detail: [String] = []
        var flagNames: Set<String> = []
        for (number, pool) in pools {
            for (flag, text) in [(PGPool.Flags.noScrub, "noscrub"), (.noDeepScrub, "nodeep-scrub")]
            where pool.flags.contains(flag) {
                detail.append("Pool \(name(of: number)) has \(text) flag")
                flagNames.insert(text)
            }
        }
        guard !detail.isEmpty else { return }
        let list = ["noscrub", "nodeep-scrub"].filter(flagNames.contains).joined(separator: ", ")
        checks.add(
            "POOL_SCRUB_FLAGS", .ok, "Some pool(s) have the \(list) flag(s) set", count: 0, detail: detail)
    }

    /// Checks that the full ratios ascend. OSDs raise a ratio that is out of order themselves.
    private func addRatioChecks(_ options: HealthOptions, to checks: inout HealthCheckMap) {
        func text(_ ratio: Float) -> String { CephNumber.general(Double(ratio)) }
        let failsafe =
            options.failsafeFullRatio > 1 ? options.failsafeFullRatio / 100 : options.failsafeFullRatio
        var detail: [String] = []
        var (full, backfillFull) = (fullRatio, backfillFullRatio)
        if backfillFull < nearFullRatio {
            detail.append(
                "backfillfull_ratio (\(text(backfillFull))) < nearfull_ratio (\(text(nearFullRatio))), increased"
            )
            backfillFull = nearFullRatio
        }
        if full < backfillFull {
            detail.append(
                "full_ratio (\(text(full))) < backfillfull_ratio (\(text(backfillFull))), increased")
            full = backfillFull
        }
        if failsafe < full {
            detail.append(
                "osd_failsafe_full_ratio (\(text(failsafe))) < full_ratio (\(text(full))), increased")
        }
        guard !detail.isEmpty else { return }
        checks.add("OSD_OUT_OF_ORDER_FULL", .error, "full ratio(s) out of order", count: 0, detail: detail)
    }

    private func addFullOSDChecks(to checks: inout HealthCheckMap) {
        let (full, backfillFull, nearFull) = fullOSDs
        let kinds: [(osds: [Int32], code: String, severity: HealthStatus, kind: String, words: String)] = [
            (full, "OSD_FULL", .error, "full", "full"),
            (backfillFull, "OSD_BACKFILLFULL", .warning, "backfillfull", "backfill full"),
            (nearFull, "OSD_NEARFULL", .warning, "nearfull", "near full"),
        ]
        for kind in kinds where !kind.osds.isEmpty {
            checks.add(
                kind.code, kind.severity, "\(kind.osds.count) \(kind.kind) osd(s)",
                count: Int64(kind.osds.count), detail: kind.osds.map { "osd.\($0) is \(kind.words)" })
        }
    }

    /// The map flags that raise a health warning.
    private static let worrying: OSDMapFlags = [
        .pauseRead, .pauseWrite, .pauseRecovery, .noUp, .noDown, .noIn, .noOut, .noBackfill,
        .noRecover, .noScrub, .noDeepScrub, .noTierAgent, .noSnapTrim, .noRebalance,
    ]

    private func addFlagChecks(to checks: inout HealthCheckMap) {
        let names = flags.intersection(Self.worrying).names(at: .pacific)
        if !names.isEmpty {
            // Ceph uses the text's length as the count, so that a mute ends when flags are added.
            checks.add(
                "OSDMAP_FLAGS", .warning, "\(names) flag(s) set", count: Int64(names.utf8.count))
        }
        let watched: OSDState = [.noUp, .noIn, .noDown, .noOut]
        func list(_ state: OSDState) -> String { state.names.joined(separator: ",") }
        var detail = osdNumbers.filter { !state(of: $0).isDisjoint(with: watched) }
            .map { "osd.\($0) has flags \(list(state(of: $0).intersection(watched)))" }
        for (node, state) in crushNodeFlags where !state.isEmpty && crush.itemExists(node) {
            let type = node >= 0 ? 0 : crush.bucket(node).map { Int32($0.type) } ?? 0
            detail.append(
                "\(crush.typeNames[type] ?? "node") \(crush.itemNames[node] ?? "") has flags \(list(state))")
        }
        for (number, state) in deviceClassFlags where !state.isEmpty {
            guard let name = crush.classNames[number] else { continue }
            detail.append("device class '\(name)' has flags \(list(state))")
        }
        guard !detail.isEmpty else { return }
        checks.add(
            "OSD_FLAGS", .warning,
            "\(detail.count) OSDs or CRUSH {nodes, device-classes} have {NOUP,NODOWN,NOIN,NOOUT} flags set",
            count: Int64(detail.count), detail: detail)
    }

    private func addCrushChecks(_ options: HealthOptions, to checks: inout HealthCheckMap) {
        let link = "see http://docs.ceph.com/en/latest/rados/operations/crush-map/#tunables"
        let minimum = crush.minimumRequiredVersion
        if options.warnsOnLegacyTunables, String.precedes(minimum, options.minRequiredCrushVersion) {
            checks.add(
                "OLD_CRUSH_TUNABLES", .warning,
                "crush map has legacy tunables (require \(minimum), min is \(options.minRequiredCrushVersion))",
                count: 0, detail: [link])
        }
        if options.warnsOnStrawCalcVersionZero, crush.tunables.strawCalcVersion == 0 {
            checks.add(
                "OLD_CRUSH_STRAW_CALC_VERSION", .warning, "crush map has straw_calc_version=0", count: 0,
                detail: [link])
        }
        guard options.warnsOnCachePoolsWithoutHitSets else { return }
        let bare = pools.filter { $0.value.needsHitSet && $0.value.hitSetParams == .none }
        guard !bare.isEmpty else { return }
        checks.add(
            "CACHE_POOL_NO_HIT_SET", .warning, "\(bare.count) cache pools are missing hit_sets",
            count: Int64(bare.count),
            detail: bare.map {
                "pool '\(name(of: $0.key))' with cache_mode \($0.value.cacheModeName)"
                    + " needs hit_set_type to be set but it is not"
            })
    }

    private func addReleaseChecks(_ options: HealthOptions, to checks: inout HealthCheckMap) {
        if !flags.contains(.sortBitwise) {
            checks.add("OSD_NO_SORTBITWISE", .warning, "'sortbitwise' flag is not set", count: 0)
        }
        addFileStoreCheck(options, to: &checks)
        guard let release = releaseToRequire(upTo: options.release) else { return }
        let text = "all OSDs are running \(release) or later but require_osd_release < \(release)"
        checks.add("OSD_UPGRADE_FINISHED", .warning, text, count: 0, detail: [text])
    }

    /// The newest release that all up OSDs support, if the map does not require it yet. A 16.2 OSD also sets
    /// reef's feature bit, so a release counts only together with all earlier ones.
    private func releaseToRequire(upTo limit: CephRelease) -> CephRelease? {
        let features = upOSDFeatures
        let releases: [(bit: CephFeatures, release: CephRelease)] = [
            (.serverMimic, .mimic), (.serverNautilus, .nautilus), (.serverOctopus, .octopus),
            (.serverPacific, .pacific), (.serverQuincy, .quincy), (.serverReef, .reef),
            (.serverSquid, .squid),
            (.serverTentacle, .tentacle), (.serverUmbrella, .umbrella),
        ]
        let reached = releases.prefix { features.contains($0.bit) && $0.release <= limit }
        guard let newest = reached.last?.release else { return nil }
        return requireOSDRelease < newest ? newest : nil
    }

    /// Warns of FileStore OSDs, which must be redeployed before an upgrade because releases from 18 cannot start on
    /// them.
    private func addFileStoreCheck(_ options: HealthOptions, to checks: inout HealthCheckMap) {
        let count = options.fileStoreOSDs.count
        guard count > 0 else { return }
        let text = "\(count) osd(s) \(count == 1 ? "is" : "are") running Filestore"
        checks.add(
            "OSD_FILESTORE", .warning, text + " [Deprecated]", count: Int64(count),
            detail: [
                text + ", which has been deprecated and not been optimized for QoS"
                    + " (Filestore OSDs will use 'osd_op_queue = wpq' strictly)"
            ])
    }

    /// Warns of OSDs whose addresses are outside `public_network`, which clients may be unable to reach.
    private func addNetworkCheck(_ options: HealthOptions, to checks: inout HealthCheckMap) {
        let words = options.publicNetwork.split { ", ;\t\n".contains($0) }
        let networks = words.compactMap { NetworkRange($0) }
        // Skip the check if any network cannot be parsed.
        guard options.release >= .reef, !words.isEmpty, networks.count == words.count else { return }
        let unreachable = osdNumbers.filter { osd in
            let addresses = clientAddresses.element(osd, default: EntityAddressVector()).addresses
            return isUp(osd) && addresses.count >= 2
                && addresses.prefix(2).contains { address in !networks.contains { $0.contains(address) } }
        }
        guard !unreachable.isEmpty else { return }
        checks.add(
            "OSD_UNREACHABLE", .error,
            "\(unreachable.count) osds(s) \(unreachable.count == 1 ? "is" : "are") not reachable",
            count: Int64(unreachable.count),
            detail: unreachable.map {
                "osd.\($0)'s public address is not in '\(options.publicNetwork)' subnet"
            })
    }

    private func addPoolChecks(_ options: HealthOptions, to checks: inout HealthCheckMap) {
        var (full, backfillFull, nearFull, odd, single): ([String], [String], [String], [String], [String]) =
            ([], [], [], [], [])
        for (number, pool) in pools {
            let pre = "pool '\(name(of: number))'"
            if pool.flags.contains(.full) {
                let reason = pool.flags.contains(.fullQuota) ? "running out of quota" : "no space"
                full.append("\(pre) is full (\(reason))")
            } else if pool.flags.contains(.backfillFull) {
                backfillFull.append("\(pre) is backfillfull")
            } else if pool.flags.contains(.nearFull) {
                nearFull.append("\(pre) is nearfull")
            }
            if pool.pgNumTarget.nonzeroBitCount != 1 {
                odd.append("\(pre) pg_num \(pool.pgNumTarget) is not a power of two")
            }
            if pool.size == 1 { single.append("\(pre) has no replicas configured") }
        }
        func add(_ code: String, _ text: String, _ detail: [String], if wanted: Bool = true) {
            guard wanted, !detail.isEmpty else { return }
            checks.add(
                code, .warning, "\(detail.count) pool(s) \(text)", count: Int64(detail.count), detail: detail)
        }
        add("POOL_FULL", "full", full)
        add("POOL_BACKFILLFULL", "backfillfull", backfillFull)
        add("POOL_NEARFULL", "nearfull", nearFull)
        add(
            "POOL_PG_NUM_NOT_POWER_OF_TWO", "have non-power-of-two pg_num", odd,
            if: options.warnsOnOddPGCounts)
        add(
            "POOL_NO_REDUNDANCY", "have no replicas configured", single, if: options.warnsOnNoRedundancy)
    }

    private func addStretchChecks(_ options: HealthOptions, to checks: inout HealthCheckMap) {
        let what = "only requiring \(degradedStretchMode) of \(stretchBucketCount) buckets to peer"
        func add(_ code: String, _ text: String) { checks.add(code, .warning, text, count: 0) }
        if options.warnsOnDegradedStretchMode {
            if recoveringStretchMode != 0 {
                add("RECOVERING_STRETCH_MODE", "We are recovering stretch mode buckets, \(what)")
            } else if degradedStretchMode != 0 {
                add("DEGRADED_STRETCH_MODE", "We are missing stretch mode buckets, \(what)")
            }
        }
        guard stretchModeEnabled else { return }
        let sites = crush.nonShadowRoots.flatMap { crush.descendants(of: $0, type: stretchModeBucket) }
        guard sites.count == 2 else {
            return add("INCORRECT_NUM_BUCKETS_STRETCH_MODE", "Stretch mode buckets != 2")
        }
        let weights = sites.map { Double(crush.weight(of: $0) ?? 0) }.sorted()
        guard weights[1] - weights[0] > options.maxSiteWeightDelta * weights[0] else { return }
        if options.release < .tentacle, options.maxSiteWeightDelta == 0 {
            add("UNEVEN_WEIGHTS_STRETCH_MODE", "Stretch mode buckets have different weights!")
        } else {
            let most = CephNumber.general(options.maxSiteWeightDelta * 100)
            add(
                "STRETCH_MODE_BUCKET_WEIGHT_IMBALANCE",
                "Stretch mode buckets differ in weight by more than \(most)%")
        }
    }
}

extension PGPool {
    /// Whether the pool's cache mode uses hit sets.
    var needsHitSet: Bool {
        switch CacheMode(rawValue: cacheMode) {
        case .writeback, .readforward, .readproxy: true
        default: false
        }
    }
}
