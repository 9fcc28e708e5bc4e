import CephCommon

/// The record types of the CRUSH map.
package enum CrushRecords {
    package static let all: [any CephRecord.Type] = [CrushMap.self]
}
