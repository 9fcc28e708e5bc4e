import CephCommon

/// The record types for PG, pool and OSD statistics.
package enum PGMapRecords {
    package static let all: [any CephRecord.Type] = [
        PGMap.self, PGMap.Incremental.self, PGMapDigest.self, PGStat.self, OSDStat.self, PoolStat.self,
        ObjectStatSum.self, ObjectStatCollection.self, StoreStatFS.self, ObjectStorePerfStat.self,
        Pow2Histogram.self, PoolAvailability.self,
    ]
}
