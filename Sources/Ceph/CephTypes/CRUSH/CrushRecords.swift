/// The records of this directory.
enum CrushRecords {
    static let all: [any CephRecord.Type] = [CrushMap.self]
}
