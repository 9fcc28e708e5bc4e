import CephCommon
import CephEncoding

/// The record types of the OSD map.
package enum OSDMapRecords {
    package static let all: [any CephRecord.Type] = [
        UTime.self, CephUUID.self, EntityName.self, EntityAddress.self, EntityAddressVector.self,
        PGID.self, EVersion.self, OSDInfo.self, OSDXInfo.self, PoolSnapInfo.self, PGPool.self,
        OSDMap.self, OSDMap.Incremental.self, CreatingPGs.self, PGHistory.self, PastIntervals.self,
    ]
}
