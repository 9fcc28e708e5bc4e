import CephCluster
import CephEncoding
import SystemSupport

extension DataStats {
    /// Measures a data directory and its disk (`Monitor::get_data_stats`,
    /// `LevelDBStore::get_estimated_size`).
    init(dataDirectory: String, at time: UTime) {
        self.init()
        if let space = try? FileSystemSpace(of: dataDirectory) {
            (bytesTotal, bytesAvailable, bytesUsed) = (space.total, space.available, space.used)
            // Like Ceph, takes f_bavail as a share of f_blocks, in whole percents.
            let share = bytesTotal == 0 ? 0 : Double(bytesAvailable) / Double(bytesTotal) * 100
            availablePercent = Int32(share)
        }
        lastUpdate = time
        storeStats.lastUpdate = time
        let database = "\(dataDirectory)/store.db"
        for name in (try? FileSystem.names(in: database)) ?? [] {
            guard let file = try? FileStatus(of: "\(database)/\(name)") else { continue }
            let size = UInt64(file.size)
            switch name {
            case _ where name.hasSuffix(".sst") || name.hasSuffix(".ldb"): storeStats.bytesTables &+= size
            case _ where name.hasSuffix(".log"): storeStats.bytesLog &+= size
            default: storeStats.bytesOther &+= size
            }
        }
        storeStats.bytesTotal = storeStats.bytesTables &+ storeStats.bytesLog &+ storeStats.bytesOther
    }
}
