import CephCluster
import CephCommon
import CephEncoding
import ConsensusTypes
import ToolAdvice

/// The facts about a monitor's LevelDB store that only its daemon knows.
package struct LevelDBStoreNote {
    var dataDirectory: String
    /// The release of the `ceph-mon` that this daemon replaces; nil if this host has none.
    var replacedRelease: CephRelease?

    package init(dataDirectory: String, replacedRelease: CephRelease?) {
        self.dataDirectory = dataDirectory
        self.replacedRelease = replacedRelease
    }
}

extension HealthService {
    /// Warns of a store that the cluster's own `ceph-mon` could not take back: Ceph dropped LevelDB in 17.2. An operator
    /// who has set `mon_keyvaluedb = leveldb` has chosen the engine, and is not warned.
    func checkStoreEngine(_ next: inout HealthCheckMap) {
        let options = context.options
        let isChosen = options.isSet(.mon_keyvaluedb) && options.string(.mon_keyvaluedb) == "leveldb"
        guard let note = levelDBStore, !isChosen, let release = note.replacedRelease ?? releaseOfCephMonitors,
            release >= .quincy
        else { return }
        next.add(
            "MON_STORE_LEVELDB", .warning,
            "mon%plurals% %names% %hasorhave% a LevelDB store that ceph-mon cannot open", count: 1,
            detail: [
                "mon.\(context.name) has a LevelDB store, and ceph-mon \(release.rawValue) opens only RocksDB; stop the "
                    + "monitor and run '\(ToolCommand.convertToRocksDB.on(note.dataDirectory))'"
            ])
    }

    /// The cluster's release, if one of its monitors is a `ceph-mon`.
    private var releaseOfCephMonitors: CephRelease? {
        let monitors = (try? MonitorMetadata.stored(in: store))?.monitors.values ?? []
        return monitors.contains { $0[MonitorProgram.metadataKey] == nil } ? context.release : nil
    }
}
