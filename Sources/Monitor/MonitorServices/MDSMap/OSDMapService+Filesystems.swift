import CephEncoding
import CephPlacement

// Changes that file systems make to the OSD map. They go into the pending incremental of its service, which must be
// writeable; the caller then asks for a proposal (`proposeNow`).

extension OSDMapService {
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

extension MDSMapService: PoolUser {
    var osdMaps: OSDMapService { context.service() }

    /// Whether a file system has a pool, or will have it with the pending changes.
    func usesPool(_ pool: Int64) -> Bool { map.usesPool(pool) || (hasPending && pending.usesPool(pool)) }
}
