import ByteText
import CephCluster
import CephCommon
import CephEncoding
import ClusterArchive
import StoreContents

/// The result of a successful `monctl backup`.
struct BackupReport {
    let path: String
    let label: SnapshotLabel
    /// The size of the snapshot in bytes.
    let size: Int
    /// The number of bytes that the monitor has sent.
    let storeSize: Int
    /// The earlier snapshots that are kept, newest first.
    var earlier: [SnapshotSeries.Snapshot] = []
    var removed: [String] = []

    var text: String {
        let kind = label.isEncrypted ? "encrypted snapshot" : "snapshot"
        let line = "\(path): \(kind) at Paxos version \(label.version), \(CephUnits.bytes(UInt64(size)))"
        guard let oldest = earlier.map(\.time).min() else { return line }
        return "\(line); \(earlier.count) earlier since \(oldest.toTheSecond) UTC"
    }

    func json(_ style: CephFormatter.Style) -> String {
        var formatter = CephFormatter.strict(style)
        formatter.object("backup") { fields in
            fields.string("path", path)
            fields.string("fsid", label.fsid)
            fields.stream("time", label.time)
            fields.int("paxos_version", label.version)
            fields.int("bytes", size)
            fields.int("store_bytes", storeSize)
            fields.bool("encrypted", label.isEncrypted)
            fields.strings("earlier", each: "path", earlier.map(\.path))
            fields.strings("removed", each: "path", removed)
        }
        return formatter.text
    }

    /// The metric that stands until the first success.
    static func metricsOfFirstAttempt(to path: String) -> String {
        """
        # HELP ceph_backup_first_attempt_timestamp_seconds Time since which no backup has succeeded.
        # TYPE ceph_backup_first_attempt_timestamp_seconds gauge
        ceph_backup_first_attempt_timestamp_seconds{path="\(Escape.prometheusLabel(path))"} \(UTime.now.seconds)

        """
    }

    /// The metrics in Prometheus's text format.
    var metrics: String {
        let labels = "{fsid=\"\(label.fsid)\",path=\"\(Escape.prometheusLabel(path))\"}"
        return """
            # HELP ceph_backup_last_success_timestamp_seconds Time of the newest snapshot.
            # TYPE ceph_backup_last_success_timestamp_seconds gauge
            ceph_backup_last_success_timestamp_seconds\(labels) \(label.time.seconds)
            # HELP ceph_backup_bytes Size of the newest snapshot.
            # TYPE ceph_backup_bytes gauge
            ceph_backup_bytes\(labels) \(size)

            """
    }
}
