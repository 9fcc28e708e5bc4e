/// The record types of the CRUSH map.
enum CrushRecords {
    static let all: [any CephRecord.Type] = [CrushMap.self]
}
