import CephEncoding

// Queries on an MDS map's ranks and their daemons (src/mds/MDSMap.h).

extension MDSMap {
    /// The map sent to a client or MDS that belongs to no file system. It has the highest possible epoch.
    public static var null: MDSMap {
        var map = MDSMap()
        map.flags = .defaults
        map.epoch = .max
        return map
    }

    /// The MDS that holds a rank.
    public func info(ofRank rank: Int32) -> MDSInfo? { up[rank].flatMap { info[$0] } }

    /// Whether a rank is up or failed. A damaged rank is neither.
    public func isIn(_ rank: Int32) -> Bool { up.contains(rank) || failed.contains(rank) }

    /// Whether ranks may be added or removed now.
    public var isResizeable: Bool {
        !isDegraded && count(in: .creating) == 0 && count(in: .starting) == 0
            && count(in: .stopping) == 0
    }

    /// The standby-replay daemon of a rank.
    public func standbyReplay(ofRank rank: Int32) -> MDSInfo? {
        info.first { $0.value.rank == rank && $0.value.state == .standbyReplay }?.value
    }

    /// Whether a standby may begin to replay a rank's journal.
    public func isFollowable(_ rank: Int32) -> Bool {
        guard let holder = info(ofRank: rank) else { return false }
        return !holder.state.isDegraded && standbyReplay(ofRank: rank) == nil
    }

    /// The number of missing standbys, given `standbys` daemons that can serve any file system.
    public func standbysMissing(with standbys: Int) -> Int {
        // Like Ceph, count distinct replayed ranks, not standby-replay daemons.
        let replayed = Set(info.values.filter { $0.state == .standbyReplay }.map(\.rank)).count
        return max(0, Int(max(0, standbyCountWanted)) - replayed - standbys)
    }

    /// Sets the wanted standby count to one, once an active file system without an explicit count has a standby.
    /// - Returns: whether that changed anything.
    mutating func wantStandby(with standbys: Int) -> Bool {
        let available = count(in: .standbyReplay) > 0 || standbys > 0
        guard standbyCountWanted == -1, count(in: .active) > 0, available else { return false }
        standbyCountWanted = 1
        return true
    }

    /// Removes data pools that no longer exist. Old releases allowed deleting a pool that was in use.
    public mutating func removeDataPools(where isMissing: (Int64) -> Bool) {
        dataPools.removeAll(where: isMissing)
    }
}

extension MDSState {
    /// Whether the holder of a rank may report this state after `previous`.
    public func mayFollow(_ previous: MDSState) -> Bool {
        if self == previous { return true }
        switch previous {
        case .replay: return self == .resolve || self == .reconnect
        case .rejoin: return self == .active || self == .clientReplay || self == .stopped
        case .resolve, .reconnect, .clientReplay: return rawValue == previous.rawValue + 1
        case .creating, .starting: return self == .active
        case .active: return self == .stopping
        case .stopping: return self == .stopped
        default: return true
        }
    }

    /// Whether the daemon is up and holds a rank that has a journal.
    public var isPositive: Bool { rawValue > 0 }
}
