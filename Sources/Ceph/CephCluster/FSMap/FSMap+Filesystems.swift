import CephEncoding

// Creates, removes and changes file systems (src/mds/FSMap.cc). Changes are stamped with the map's epoch, so
// a monitor increments the epoch before it changes anything. The caller supplies timestamps.

extension FSMap {
    /// Creates a file system from two pools. The first file system becomes the default.
    /// - Parameters:
    ///   - fscid: the requested id, at least 0; nil for the next one. The caller has checked that it is free.
    ///   - recover: whether rank 0 already exists. It then waits for an MDS, and no MDS may join yet.
    /// - Returns: the file system's id.
    @discardableResult
    public mutating func createFilesystem(
        named name: String, metadataPool: Int64, dataPool: Int64, fscid wanted: Int32? = nil,
        recover: Bool = false, at now: UTime
    ) -> Int32 {
        var map = MDSMap()
        map.epoch = epoch
        map.fsName = name
        map.flags = .defaults
        map.dataPools = [dataPool]
        map.metadataPool = metadataPool
        map.compat = defaultCompat
        map.created = now
        map.modified = now
        map.enabled = true
        if recover {
            map.ranks = [0]
            map.failed = [0]
            map.flags.insert(.notJoinable)
        }
        let fscid = takeFilesystemID(wanted)
        filesystems[fscid] = Filesystem(fscid: fscid, mdsMap: map)
        if filesystems.count == 1 { legacyClientFSCID = fscid }
        return fscid
    }

    /// Allocates a file system id. Ids have 32 bits, although the counter has 64.
    private mutating func takeFilesystemID(_ wanted: Int32?) -> Int32 {
        let next = Int32(truncatingIfNeeded: nextFilesystemID)
        guard let wanted else {
            nextFilesystemID &+= 1
            return next
        }
        nextFilesystemID = UInt64(bitPattern: Int64(max(wanted, next)) + 1)
        return wanted
    }

    /// Resets a file system's state, but keeps its name, its pools and the set of ranks that ever existed. Rank 0 waits
    /// for an MDS. No MDS may hold a rank when this is called.
    public mutating func resetFilesystem(_ fscid: Int32, at now: UTime) {
        guard let old = filesystems[fscid]?.mdsMap else { return }
        var map = MDSMap()
        map.flags = .defaults
        map.ranks = [0]
        map.failed = [0]
        map.inlineDataEnabled = old.inlineDataEnabled
        map.dataPools = old.dataPools
        map.metadataPool = old.metadataPool
        map.casPool = old.casPool
        map.fsName = old.fsName
        map.compat = defaultCompat
        map.created = now
        map.modified = now
        map.standbyCountWanted = old.standbyCountWanted
        map.enabled = true
        // A rank that ever existed has an inode table, which its next holder must load instead of creating a
        // new one.
        for rank in Array(old.ranks) + Array(old.stopped) where rank != 0 { map.stopped.insert(rank) }
        filesystems[fscid] = Filesystem(fscid: fscid, mdsMap: map)
    }

    /// Removes a file system that has no MDS left. Daemons with an affinity for it lose that affinity.
    public mutating func eraseFilesystem(_ fscid: Int32) {
        filesystems.removeValue(forKey: fscid)
        for (gid, info) in allInfo where info.joinFSCID == fscid {
            modifyDaemon(gid) { $0.joinFSCID = MDSInfo.none }
        }
    }

    /// Changes a file system and stamps it with this epoch.
    /// - Returns: the result of the closure; nil if there is no such file system.
    @discardableResult
    public mutating func modifyFilesystem<Result>(
        _ fscid: Int32, _ change: (inout Filesystem) -> Result
    ) -> Result? {
        guard var filesystem = filesystems[fscid] else { return nil }
        let result = change(&filesystem)
        filesystem.mdsMap.epoch = epoch
        filesystems[fscid] = filesystem
        return result
    }

    /// Swaps the ids of two file systems (`FSMap::swap_fscids`). Neither may have an MDS.
    public mutating func swapFilesystemIDs(_ first: Int32, _ second: Int32) {
        guard let (old, new) = filesystems[first].flatMap({ old in filesystems[second].map { (old, $0) } })
        else { return }
        filesystems[first] = new
        filesystems[second] = old
        for fscid in [first, second] { modifyFilesystem(fscid) { $0.fscid = fscid } }
    }

    public mutating func setEnableMultiple(_ isEnabled: Bool) {
        enableMultiple = isEnabled
        if isEnabled { everEnabledMultiple = true }
    }

    /// Restricts the map to the named file systems. Standbys stay, but have no role.
    /// - Parameter names: the allowed file systems; empty for all.
    public mutating func filter(allowed names: [String]) {
        guard !names.isEmpty else { return }
        filesystems.removeAll { !names.contains($0.value.mdsMap.fsName) }
        let shown = filesystems
        roles.removeAll { shown[$0.value] == nil }
    }

    public var isAnyDegraded: Bool { filesystems.contains { $0.value.mdsMap.isDegraded } }

    /// The name of the file system that an MDS serves; empty for a standby.
    /// - Returns: nil if there is no such MDS.
    public func filesystemName(ofGID gid: UInt64) -> String? {
        roles[gid].map { filesystems[$0]?.mdsMap.fsName ?? "" }
    }
}
