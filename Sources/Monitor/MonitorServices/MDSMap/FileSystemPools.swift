import CephCluster
import CephEncoding
import CephPlacement

/// The osdmap as file systems use it. A change needs a writeable service, and the caller then asks for a proposal.
protocol FileSystemPools: OSDBlocklist {
    var map: OSDMap { get }

    func isReadable(_ version: UInt64) -> Bool
    func poolSum(_ pool: Int64) -> ObjectStatSum?
    func mustHaveSettledPools() throws(Retry)
    func checkPools(of next: FSMap, before old: FSMap) throws
    func tag(pool: Int64, as role: String, of filesystem: String)
    func prepareMetadataPool(_ pool: Int64)
}

extension OSDMapService: FileSystemPools {
    func checkPools(of next: FSMap, before old: FSMap) throws {
        try ReferenceCheck(service: self).checkPools(of: next, before: old)
    }

    /// Records that a file system uses a pool (`do_application_enable`).
    /// - Parameter role: `data` or `metadata`.
    func tag(pool: Int64, as role: String, of filesystem: String) {
        let epoch = pending.epoch
        withPendingPool(pool) { pool in
            pool.applicationMetadata["cephfs", default: [:]][role] = filesystem
            pool.lastChange = epoch
        }
    }

    /// A metadata pool is small but important, so it gets several PGs from the beginning.
    func prepareMetadataPool(_ pool: Int64) {
        let options: [(String, PoolOptions.Value)] = [
            ("recovery_priority", .int(5)), ("pg_num_min", .int(16)), ("pg_autoscale_bias", .double(4)),
        ]
        withPendingPool(pool) { pool in
            for (name, value) in options {
                if let key = PoolOptions.Key(name: name) { pool.options[key] = value }
            }
        }
    }
}
