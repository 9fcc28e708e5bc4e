import CephEncoding
import CephTypes
import NIOCore

/// The cluster's release (`level`), which determines the encodings and output formats that its monitors use.
extension Monitor {
    /// The monmap's `min_mon_release`, but at least 16.2. All code that depends on a release reads it here.
    public var level: CephRelease { monmap.level }

    /// Encodes a record for this cluster's release.
    /// - Parameter features: the feature bits that the record's readers support.
    func encoded(_ record: some CephEncodable, features: CephFeatures = .all) -> ByteBuffer {
        var encoder = CephEncoder(features: features, level: level, capacity: 256)
        encoder.encode(record)
        return encoder.buffer
    }

    /// Updates commands, options and the reported version after the monmap's release has changed.
    func levelChanged() {
        commands = commands.matching(monmap)
        changeOptions { $0.level = level }
        chooseVersion()
    }

    /// Chooses the Ceph version to report (`ceph versions`, `ceph mon metadata`): the newest version of the
    /// cluster's release that a ceph-mon has reported. The cluster then looks as it would with ceph-mon, and
    /// programs that compare versions, such as the health check for old daemons, do not see an unfinished
    /// upgrade.
    func chooseVersion() {
        let reported = ((try? storedMonitorMetadata())?.monitors.values ?? [])
            .filter { $0[Self.programKey] == nil }
            .compactMap { $0["ceph_version"].map(ProgramVersion.init(pretty:)) }
            .filter { $0.release == level }
        version = reported.max { $0.numbers.lexicographicallyPrecedes($1.numbers) } ?? .typical(of: level)
    }
}
