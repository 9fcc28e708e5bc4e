import CephCluster
import CephCommon
import CephEncoding
import NIOCore

/// A monitor's identity and configuration, read-only.
package protocol MonitorSettings: AnyObject {
    var name: String { get }
    /// The monmap in effect. It may come from a peer's probe reply before its commit is in the store.
    var monmap: MonMap { get }
    var version: ProgramVersion { get }
    var options: MonitorOptions { get }
    var tunables: MonitorTunables { get }
}

extension MonitorSettings {
    /// The monmap's `min_mon_release`, but at least 16.2. All code that depends on a release reads it here. A monmap that
    /// names none leaves the release at which the monitor already runs.
    package var release: CephRelease { monmap.release ?? options.release }

    /// Encodes a record for this cluster's release.
    /// - Parameter features: the feature bits that the record's readers support.
    package func encoded(_ record: some CephEncodable, features: CephFeatures = .all) -> ByteBuffer {
        var encoder = CephEncoder(features: features, level: release, capacity: 256)
        encoder.encode(record)
        return encoder.buffer
    }

    /// Encodes a record for a peer, in this cluster's release.
    package func encoded(_ record: some CephEncodable, for session: Session) -> ByteBuffer {
        var encoder = CephEncoder(features: session.features, capacity: 256)
        // The initializer would take the features of Linux, which end at Nautilus, for those of a 14.2 store.
        encoder.level = release
        encoder.encode(record)
        return encoder.buffer
    }
}
