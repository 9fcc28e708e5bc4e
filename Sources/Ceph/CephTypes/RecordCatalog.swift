import CephCluster
import CephCommon
import CephPlacement

/// Every record type that this library reads and writes.
public enum RecordCatalog {
    public static let all: [any CephRecord.Type] = [
        OSDMapRecords.all, CrushRecords.all, ClusterRecords.all, PGMapRecords.all, AuthRecords.all,
        LogRecords.all,
    ].flatMap(\.self)
}
