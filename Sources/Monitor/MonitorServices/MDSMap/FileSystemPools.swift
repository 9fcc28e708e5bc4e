import CephCluster
import CephCommands
import CephEncoding
import CephPlacement

/// The osdmap as file systems use it. A change needs settled pools, and commits together with the FSMap.
protocol FileSystemPools: OSDBlocklist {
    var committed: OSDMap { get }

    func isReadable(_ version: UInt64) -> Bool
    func poolSum(_ pool: Int64) -> ObjectStatSum?
    func mustHaveSettledPools() throws
    func checkPools(of next: FSMap, before old: FSMap) throws
    func tag(pool: Int64, as role: String, of filesystem: String, with service: any WriteableService)
    func prepareMetadataPool(_ pool: Int64, with service: any WriteableService)
}

extension OSDMapService: FileSystemPools {
    /// - Throws: ``CommandError`` if a file system gains a pool that the next osdmap lacks.
    func checkPools(of next: FSMap, before old: FSMap) throws {
        let pools = next.filesystems.values.filter(\.mdsMap.enabled)
            .flatMap { $0.mdsMap.dataPools + [$0.mdsMap.metadataPool] }
        if let missing = pools.first(where: { !old.usesPool($0) && !pending.next.pools.contains($0) }) {
            throw CommandError(.invalid, "a file system would use pool \(missing), which does not exist")
        }
    }

    private func changePool(_ pool: Int64, with service: any WriteableService, _ body: (inout PGPool) -> Void)
    {
        add(with: service) { $0.withPool(pool, of: pending.next, body) }
    }

    /// Records that a file system uses a pool (`do_application_enable`).
    /// - Parameter role: `data` or `metadata`.
    func tag(pool: Int64, as role: String, of filesystem: String, with service: any WriteableService) {
        let epoch = pending.epoch
        changePool(pool, with: service) { pool in
            pool.applicationMetadata["cephfs", default: [:]][role] = filesystem
            pool.lastChange = epoch
        }
    }

    /// A metadata pool is small but important, so it gets several PGs from the beginning.
    func prepareMetadataPool(_ pool: Int64, with service: any WriteableService) {
        let options: [(String, PoolOptions.Value)] = [
            ("recovery_priority", .int(5)), ("pg_num_min", .int(16)), ("pg_autoscale_bias", .double(4)),
        ]
        changePool(pool, with: service) { pool in
            for (name, value) in options {
                if let key = PoolOptions.Key(name: name) { pool.options[key] = value }
            }
        }
    }
}
