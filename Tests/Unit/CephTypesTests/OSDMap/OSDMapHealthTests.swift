import CephCommon
import CephEncoding
import CephPlacement
import Testing

@Suite struct OSDMapHealthTests {
    /// The expected checks are Ceph 16.2.15's for this map with its OSDs down.
    @Test func `A real map's health checks equal those that its monitor reported`() throws {
        let map = try MapStore.fixtures[0].last()
        let checks = map.healthChecks().checks
        #expect(
            checks.elements.map { "\($0.key) \($0.value.severity) \($0.value.count) \($0.value.summary)" }
                == [
                    "OSDMAP_FLAGS HEALTH_WARN 7 noscrub flag(s) set",
                    "OSD_DOWN HEALTH_WARN 1 1 osds down",
                    "OSD_FLAGS HEALTH_WARN 1 1 OSDs or CRUSH {nodes, device-classes} have"
                        + " {NOUP,NODOWN,NOIN,NOOUT} flags set",
                ])
        #expect(checks["OSD_DOWN"]?.detail == ["osd.0 (root=default,host=vm) is down"])
        #expect(checks["OSD_FLAGS"]?.detail == ["osd.1 has flags nodown"])
    }

    @Test func `Hosts and roots whose OSDs are all down are reported from the top down`() throws {
        var map = try MapStore.fixtures[0].last()
        map.osdStates[1].remove(.up)
        let checks = map.healthChecks().checks
        #expect(checks["OSD_ROOT_DOWN"]?.detail == ["root default (3 osds) is down"])
        #expect(checks["OSD_HOST_DOWN"]?.summary == "1 host (3 osds) down")
        #expect(checks["OSD_HOST_DOWN"]?.detail == ["host vm (root=default) (3 osds) is down"])
        #expect(checks["OSD_DOWN"]?.count == 2)
    }

    @Test func `An OSD's subtree is down if its entire host is down`() throws {
        var map = try MapStore.fixtures[0].last()
        let parents = CrushParents(map.crush)
        for item in map.crush.itemNames.keys { #expect(parents[item] == map.crush.parent(of: item)) }
        let (host, root): (Int32, Int32) = (1, 11)
        func isAllDown(_ osd: Int32, _ type: Int32) -> Bool {
            var search = DownSubtrees(map, parents)
            return search.isAllDown(around: osd, upTo: type)
        }
        #expect(map.isUp(1) && !isAllDown(0, host) && !isAllDown(1, host))
        map.osdStates[1].remove(.up)
        #expect(isAllDown(0, host) && isAllDown(1, host) && isAllDown(1, root))
        // There is no bucket of so high a type.
        #expect(!isAllDown(1, 99))
    }

    @Test func `Ratios out of order are an error`() throws {
        var map = try MapStore.fixtures[0].last()
        map.fullRatio = 0.5
        let check = map.healthChecks().checks["OSD_OUT_OF_ORDER_FULL"]
        #expect(check?.severity == .error)
        #expect(check?.detail == ["full_ratio (0.5) < backfillfull_ratio (0.9), increased"])
    }

    @Test func `Full OSDs set and clear the full flag of their pools`() throws {
        var map = try MapStore.fixtures[0].last()
        map.osdStates[1].insert(.nearFull)
        #expect(map.healthChecks().checks["OSD_NEARFULL"]?.detail == ["osd.1 is near full"])
        var incremental = OSDMap.Incremental(epoch: map.epoch + 1, fsid: map.fsid)
        incremental.updateFullFlags(next: map)
        #expect(incremental.newPools.count == map.pools.count)
        #expect(incremental.newPools[2]?.flags.contains(.nearFull) == true)
        var next = map
        try next.apply(incremental)
        #expect(next.healthChecks().checks["POOL_NEARFULL"]?.summary == "6 pool(s) nearfull")
        next.osdStates[1].remove(.nearFull)
        var after = OSDMap.Incremental(epoch: next.epoch + 1, fsid: next.fsid)
        after.updateFullFlags(next: next)
        #expect(after.newPools[2]?.flags.contains(.nearFull) == false)
    }

    @Test func `A summary is Ceph's`() throws {
        let map = try MapStore.fixtures[0].last()
        let now = UTime(seconds: map.lastUpChange.seconds + 27 * 60 + 5)
        #expect(
            map.summaryText(at: now, withEpoch: true)
                == "4 osds: 1 up (since 27m), 2 in (since 30m); epoch: e70; 24 remapped pgs\nflags noscrub\n")
        var formatter = CephFormatter(.json)
        formatter.object("osdmap") { map.dumpSummary(to: &$0) }
        #expect(
            formatter.text
                == #"{"epoch":70,"num_osds":4,"num_up_osds":1,"osd_up_since":1795245579,"num_in_osds":2,"#
                + #""osd_in_since":1795245359,"num_remapped_pgs":24}"#)
    }

    @Test func `Utilization is Ceph's`() throws {
        let utilization = try #require(try MapStore.fixtures[0].last().utilization)
        #expect(
            utilization.text
                == "avg 234\nstddev 168 (expected baseline 0)\nmin osd.1 with 66 pgs (0.282051 * mean)\n"
                + "max osd.1 with 66 pgs (0.282051 * mean)\n")
        #expect(
            CephFormatter.format(utilization, as: .json, named: "utilization")
                == #"{"avg_pgs":234,"std_dev":168,"expected_baseline_std_dev":0,"min_osd":1,"#
                + #""min_osd_pgs":66,"max_osd":1,"max_osd_pgs":66}"#)
    }

    private func options(at release: CephRelease) -> OSDMap.HealthOptions {
        var options = OSDMap.HealthOptions()
        options.release = release
        return options
    }

    @Test func `An upgrade is complete when all OSDs support the new release and all earlier ones`() throws {
        var map = try MapStore.fixtures[0].last()
        func summary(_ release: CephRelease) -> String? {
            map.healthChecks(options(at: release)).checks["OSD_UPGRADE_FINISHED"]?.summary
        }
        // An OSD of 16.2 has reef's bit, but not quincy's.
        #expect(map.requireOSDRelease == .pacific && summary(.tentacle) == nil)
        for index in map.osdXInfos.indices { map.osdXInfos[index].features = CephFeatures.tentacle.rawValue }
        let expected = "all OSDs are running tentacle or later but require_osd_release < tentacle"
        #expect(summary(.tentacle) == expected && summary(.pacific) == nil)
    }

    @Test func `OSDs outside the public network are reported since 18`() throws {
        let map = try MapStore.fixtures[0].last()
        func check(_ network: String, _ release: CephRelease = .reef) -> HealthCheck? {
            var options = options(at: release)
            options.publicNetwork = network
            return map.healthChecks(options).checks["OSD_UNREACHABLE"]
        }
        #expect(check("10.0.0.0/8")?.summary == "1 osds(s) is not reachable")
        #expect(check("10.0.0.0/8")?.severity == .error)
        #expect(check("10.0.0.0/8")?.detail == ["osd.1's public address is not in '10.0.0.0/8' subnet"])
        #expect(check("10.0.0.0/8, 127.0.0.0/8") == nil && check("10.0.0.0/8", .pacific) == nil)
        #expect(check("") == nil && check("ten") == nil)
    }

    @Test func `FileStore OSDs are reported before 18 drops support for them`() throws {
        var options = options(at: .reef)
        options.fileStoreOSDs = [0, 1]
        let check = try MapStore.fixtures[0].last().healthChecks(options).checks["OSD_FILESTORE"]
        #expect(check?.summary == "2 osd(s) are running Filestore [Deprecated]" && check?.count == 2)
    }

    @Test func `Site weights may differ by a tenth since 20`() throws {
        let map = try MapStore.fixtures[0].last()
        func summary(_ other: Float, _ release: CephRelease) throws -> String? {
            var map = map
            map.stretchModeEnabled = true
            map.stretchModeBucket = try #require(map.crush.type(named: "datacenter"))
            for (osd, weight) in [(50, 10), (51, other)] as [(Int32, Float)] {
                try map.crush.insertItem(
                    osd, weight: weight, name: "osd.\(osd)",
                    at: ["root": "default", "datacenter": "dc\(osd)"])
            }
            var options = options(at: release)
            if release >= .tentacle { options.maxSiteWeightDelta = 0.1 }
            let checks = map.healthChecks(options).checks
            return checks.first { $0.key.contains("WEIGHT") }.map { "\($0.key): \($0.value.summary)" }
        }
        #expect(
            try summary(11.5, .tentacle)
                == "STRETCH_MODE_BUCKET_WEIGHT_IMBALANCE: Stretch mode buckets differ in weight by more than 10%"
        )
        #expect(try summary(10.5, .tentacle) == nil)
        #expect(
            try summary(10.5, .reef)
                == "UNEVEN_WEIGHTS_STRETCH_MODE: Stretch mode buckets have different weights!")
        #expect(try summary(10, .reef) == nil)
    }

    /// A monitor cleans up an incremental before committing it, so cleaning it again must change nothing.
    @Test(arguments: MapStore.fixtures)
    func `Incrementals that real monitors committed need no cleanup`(_ store: MapStore) throws {
        let first = try #require(store.epochs.first)
        var map = OSDMap()
        if first > 1 { map = try OSDMap.decode(from: try #require(store.full(first))) }
        for epoch in store.epochs where epoch > first || first == 1 {
            var incremental = try CephDecoder.decode(
                OSDMap.Incremental.self, from: store.incremental(epoch), named: "osdmap/\(epoch)")
            let committed = incremental
            var next = map
            try next.apply(incremental)
            incremental.cleanTemporaries(old: map, next: next)
            incremental.cleanUpmaps(next: next)
            incremental.updateFullFlags(next: next)
            // 14.2 leaves a tier's applications alone.
            if store.name != "nautilus-rich" { incremental.propagateToTiers(of: map) }
            #expect(incremental == committed, "epoch \(epoch)")
            map = next
        }
    }
}
