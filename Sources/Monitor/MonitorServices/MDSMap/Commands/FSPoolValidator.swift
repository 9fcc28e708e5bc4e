import CephCluster
import CephCommands
import CephEncoding
import CephPlacement

/// Checks that a pool can be given to a file system (src/mon/FSCommands.cc).
struct FSPoolValidator: MDSMapComponent {
    /// The purpose of a file system's pool.
    enum Use {
        case metadata
        case defaultData
        case extraData
    }

    let service: MDSMapService

    /// Checks that a pool suits a purpose.
    /// - Parameter remarks: collects hints for the reply; an error message begins with the hints so far.
    /// - Throws: ``CommandError`` if the pool cannot be used (`_check_pool`).
    func checkPool(
        _ number: Int64, for use: Use, in map: OSDMap, isForced: Bool = false,
        _ remarks: inout String
    ) throws {
        let prefix = remarks
        func refuse(_ error: ErrorNumber, _ text: String) -> CommandError {
            CommandError(error, prefix + text)
        }
        guard let pool = map.pools[number] else {
            throw refuse(.noEntry, "pool id '\(number)' does not exist")
        }
        guard pool.snaps.isEmpty else {
            throw refuse(
                .notSupported, "pool(\(number)) already has mon-managed snaps; can't attach pool to fs")
        }
        let name = map.poolNames[number] ?? ""
        let label = "'\(name)' (id '\(number)')"
        if pool.isErasure, let reason = erasureProblem(pool, name, label, use, in: map, isForced: isForced) {
            throw refuse(.invalid, reason)
        }
        guard !pool.isTier else {
            throw refuse(.invalid, " pool \(label) is already in use as a cache tier.")
        }
        let applications = pool.applicationMetadata
        guard isForced || applications.isEmpty || applications.contains("cephfs") else {
            throw refuse(.invalid, " pool \(label) has a non-CephFS application enabled.")
        }
        if use != .metadata, pool.autoscaleMode == PGPool.AutoscaleMode.on.rawValue,
            !pool.flags.contains(.bulk)
        {
            remarks += """
                  Pool \(label) has pg autoscale mode 'on' but is not marked as bulk.
                  Consider setting the flag by running
                    # ceph osd pool set \(name) bulk true

                """
        }
    }

    private func erasureProblem(
        _ pool: PGPool, _ name: String, _ label: String, _ use: Use, in map: OSDMap, isForced: Bool
    ) -> String? {
        let what = "pool \(label) is an erasure-coded pool"
        if use == .metadata {
            return what + ".  Use of erasure-coded pools for CephFS metadata is not permitted"
        }
        if use == .defaultData, !isForced {
            return what
                + ". Use of an EC pool for the default data pool is discouraged; see the online CephFS"
                + " documentation for more information. Use --force to override."
        }
        guard !pool.flags.contains(.ecOverwrites) else { return nil }
        // A cache tier can take the overwrites, if it takes writes at all.
        guard !pool.tiers.isEmpty, pool.readTier >= 0, pool.writeTier >= 0 else {
            return what + ", with no overwrite support"
        }
        let forwarding: [PGPool.CacheMode] = [.forward, .readonly]
        guard let tier = map.pools[pool.writeTier], let mode = PGPool.CacheMode(rawValue: tier.cacheMode),
            !forwarding.contains(mode)
        else {
            return "EC pool '\(name)' has a write tier (\(map.poolNames[pool.writeTier] ?? ""))"
                + " that is configured to forward writes.  Use a cache mode such as 'writeback' for CephFS"
        }
        return nil
    }

    /// Checks, as since 18, that a pool has not been used by another file system. Their objects would mix, and removing
    /// one file system would destroy the other.
    /// - Parameter remarks: text to put before the error message.
    func checkPoolIsFree(_ number: Int64, in map: OSDMap, _ remarks: String = "") throws {
        guard let pool = map.pools[number], pool.snaps.isEmpty else { return }
        let name = map.poolNames[number] ?? ""
        let applications = pool.applicationMetadata
        guard applications.isEmpty || applications.contains("cephfs") else {
            throw CommandError(
                .invalid, remarks + "RADOS pool '\(name)' has another non-CephFS application enabled.")
        }
        guard let (filesystem, role) = user(ofPool: number, taggedWith: applications["cephfs"] ?? [:]) else {
            return
        }
        throw CommandError(
            .invalid,
            remarks + "RADOS pool '\(name)' is already used by filesystem '\(filesystem)' as a '\(role)' pool"
                + " for application 'cephfs'")
    }

    /// The file system for which a pool is tagged. If the tags were removed by hand, the file system that lists the
    /// pool.
    private func user(
        ofPool pool: Int64, taggedWith tags: CephMap<String, String>
    ) -> (filesystem: String, role: String)? {
        for role in ["data", "metadata"] {
            if let filesystem = tags[role] { return (filesystem, role) }
        }
        guard let map = pending.filesystems.values.first(where: { $0.mdsMap.usesPool(pool) })?.mdsMap else {
            return nil
        }
        return (map.fsName, map.isDataPool(pool) ? "data" : "metadata")
    }
}
