import Foundation
import TestSupport
import Testing

@Suite struct HealthPageTests {
    /// Files that raise health checks, in addition to those with `Health` in their name.
    private static let others = [
        "TimeCheck.swift", "MgrService.swift", "AuthService+Ciphers.swift", "NVMeofService+Tick.swift",
    ]
    /// Uppercase strings in those files that are not health check codes.
    private static let excepted: Set = [
        "HEALTH_OK", "HEALTH_WARN", "HEALTH_ERR", "MDS_DUMMY", "DEGRADED_OBJECTS",
    ]

    /// The codes that managers and monitors of 16.2 to 20.2 raise, according to Ceph's documentation and
    /// sources.
    private static let ofCeph = """
        AUTH_BAD_CAPS AUTH_EMERGENCY_CIPHERS_SET AUTH_INSECURE_CLIENT_KEY_TYPE AUTH_INSECURE_GLOBAL_ID_RECLAIM
        AUTH_INSECURE_GLOBAL_ID_RECLAIM_ALLOWED AUTH_INSECURE_KEYS_ALLOWED AUTH_INSECURE_KEYS_CREATABLE
        AUTH_INSECURE_ROTATING_SERVICE_KEY_TYPE AUTH_INSECURE_SERVICE_KEY_TYPE AUTH_INSECURE_SERVICE_TICKETS
        BLOCK_DEVICE_STALLED_READ_ALERT BLUEFS_AVAILABLE_SPACE BLUEFS_LOW_SPACE BLUEFS_SPILLOVER
        BLUESTORE_DISK_SIZE_MISMATCH BLUESTORE_FRAGMENTATION BLUESTORE_LEGACY_STATFS BLUESTORE_NO_COMPRESSION
        BLUESTORE_NO_PER_PG_OMAP BLUESTORE_NO_PER_POOL_OMAP BLUESTORE_SLOW_OP_ALERT BLUESTORE_SPURIOUS_READ_ERRORS
        CACHE_POOL_NEAR_FULL CACHE_POOL_NO_HIT_SET DAEMON_OLD_VERSION DASHBOARD_DEBUG DB_DEVICE_STALLED_READ_ALERT
        DEGRADED_STRETCH_MODE DEVICE_HEALTH DEVICE_HEALTH_IN_USE DEVICE_HEALTH_TOOMANY FS_DEGRADED
        FS_INLINE_DATA_DEPRECATED FS_WITH_FAILED_MDS INCORRECT_NUM_BUCKETS_STRETCH_MODE LARGE_OMAP_OBJECTS
        MANY_OBJECTS_PER_PG MDS_ALL_DOWN MDS_CACHE_OVERSIZED MDS_CLIENTS_BROKEN_ROOTSQUASH MDS_CLIENTS_LAGGY
        MDS_CLIENTS_LAGGY_MANY MDS_CLIENT_LATE_RELEASE MDS_CLIENT_LATE_RELEASE_MANY MDS_CLIENT_OLDEST_TID
        MDS_CLIENT_OLDEST_TID_MANY MDS_CLIENT_RECALL MDS_CLIENT_RECALL_MANY MDS_DAMAGE MDS_ESTIMATED_REPLAY_TIME
        MDS_INSUFFICIENT_STANDBY MDS_READ_ONLY MDS_SLOW_METADATA_IO MDS_SLOW_REQUEST MDS_TRIM MDS_UP_LESS_THAN_MAX
        MGR_DOWN MGR_MODULE_DEPENDENCY MGR_MODULE_ERROR MON_CLOCK_SKEW MON_DISK_BIG MON_DISK_CRIT MON_DISK_LOW
        MON_DOWN MON_LOCATION_NOT_SET MON_MSGR2_NOT_ENABLED MON_NETSPLIT MULTIMDS_WITH_OLDSNAPS
        NONEXISTENT_MON_CRUSH_LOC_STRETCH_MODE NVMEOF_GATEWAY_DELETING NVMEOF_GATEWAY_DOWN NVMEOF_SINGLE_GATEWAY
        OBJECT_MISPLACED OBJECT_UNFOUND OLD_CRUSH_STRAW_CALC_VERSION OLD_CRUSH_TUNABLES OSDMAP_FLAGS OSD_BACKFILLFULL
        OSD_DOWN OSD_FILESTORE OSD_FLAGS OSD_FULL OSD_NEARFULL OSD_NO_DOWN_OUT_INTERVAL OSD_NO_SORTBITWISE OSD_ORPHAN
        OSD_OUT_OF_ORDER_FULL OSD_SCRUB_ERRORS OSD_SLOW_PING_TIME_BACK OSD_SLOW_PING_TIME_FRONT OSD_TOO_MANY_REPAIRS
        OSD_UNREACHABLE OSD_UPGRADE_FINISHED PG_AVAILABILITY PG_BACKFILL_FULL PG_DAMAGED PG_DEGRADED
        PG_NOT_DEEP_SCRUBBED PG_NOT_SCRUBBED PG_RECOVERY_FULL PG_SLOW_SNAP_TRIMMING POOL_APP_NOT_ENABLED
        POOL_BACKFILLFULL POOL_FULL POOL_HAS_TARGET_SIZE_BYTES_AND_RATIO POOL_NEARFULL POOL_NEAR_FULL
        POOL_NO_REDUNDANCY POOL_PG_NUM_NOT_POWER_OF_TWO POOL_SCRUB_FLAGS POOL_TARGET_SIZE_BYTES_OVERCOMMITTED
        POOL_TOO_FEW_PGS POOL_TOO_MANY_PGS RECENT_CRASH RECENT_MGR_MODULE_CRASH RECOVERING_STRETCH_MODE REQUEST_SLOW
        REQUEST_STUCK SLOW_OPS SMALLER_PGP_NUM STRETCH_MODE_BUCKET_WEIGHT_IMBALANCE TELEMETRY_CHANGED TOO_FEW_OSDS
        TOO_FEW_PGS TOO_MANY_PGS UNEVEN_WEIGHTS_STRETCH_MODE WAL_DEVICE_STALLED_READ_ALERT
        """
    private static let cephCodes = ofCeph.split(whereSeparator: \.isWhitespace).map(String.init)

    private let root = Repository.root

    private func page() throws -> String {
        try String(contentsOf: root.appendingPathComponent("docs/operating/health.md"), encoding: .utf8)
    }

    @Test func `Ceph's checks for monitors and keys are explained, and the others are linked`() throws {
        let page = try page()
        for code in Self.cephCodes where code.hasPrefix("MON_") || code.hasPrefix("AUTH_") {
            #expect(page.contains("`\(code)`"), "docs/operating/health.md does not explain \(code)")
        }
        #expect(page.contains("/rados/operations/health-checks/"))
        #expect(page.contains("/cephfs/health-messages/"))
    }

    @Test func `every health check that Ceph lacks is explained`() throws {
        let page = try page()
        let files = try #require(
            FileManager.default.enumerator(
                at: root.appendingPathComponent("Sources"), includingPropertiesForKeys: nil))
        var codes: Set<String> = []
        for case let file as URL in files where file.pathExtension == "swift" {
            let name = file.lastPathComponent
            guard name.contains("Health") || Self.others.contains(name) else { continue }
            for match in try String(contentsOf: file, encoding: .utf8).matches(
                of: /"([A-Z0-9]+(?:_[A-Z0-9]+)+)"/)
            {
                codes.insert(String(match.1))
            }
        }
        #expect(codes.count > 60)
        for code in codes.subtracting(Self.excepted).subtracting(Self.cephCodes).sorted() {
            #expect(page.contains("`\(code)`"), "docs/operating/health.md does not explain \(code)")
        }
    }
}
