import CephCluster
import CephEncoding
import ClusterArchive
import Monitor
import MonitorStore
import NIOCore
import StatusPage

/// Renders the cluster as it was at any time in an archive. It blocks on file reads, so it needs its own
/// thread.
final class StatePages {
    /// The size of the page cache. A page of a large cluster takes a megabyte.
    private static let cacheSize = 32 << 20

    private let location: ArchiveLocation
    private let live: FollowerStatus?
    private var archive: Archive?
    private var lastRequest = NIODeadline.now()
    private var cache: [(second: UInt32, page: [UInt8])] = []
    /// The newest state's page, and the time that it took to render.
    private var newest: (page: [UInt8], at: NIODeadline, cost: TimeAmount)?

    /// - Parameter live: the follower's status; nil if no follower writes the archive.
    init(_ location: ArchiveLocation, live: FollowerStatus?) { (self.location, self.live) = (location, live) }

    /// - Parameters:
    ///   - time: in seconds since 1970; nil for the newest state.
    ///   - timeline: the source of the events before that time.
    func page(at time: Double?, _ timeline: Timeline) throws -> [UInt8] {
        lastRequest = .now()
        guard let time else { return try newestPage(timeline) }
        let second = UInt32(time)
        if let known = cache.first(where: { $0.second == second }) { return known.page }
        // The start of the second, as for `--at`.
        let requested = UTime(seconds: second)
        let page = try render(open(requested), at: requested, timeline)
        // The newest second can still get commits, so it is not cached.
        if try open(requested).lastCommit.map({ $0.time > requested }) ?? false {
            cache.append((second, page))
            while cache.reduce(0, { $0 + $1.page.count }) > Self.cacheSize { cache.removeFirst() }
        }
        return page
    }

    /// The page is cached so that rendering takes at most a tenth of a core, for any number of clients.
    private func newestPage(_ timeline: Timeline) throws -> [UInt8] {
        let now = NIODeadline.now()
        if let newest, now - newest.at < max(.seconds(1), newest.cost * 10) { return newest.page }
        let archive = try open(nil)
        let page = try render(archive, at: nil, timeline)
        let end = NIODeadline.now()
        newest = (page, end, end - now)
        return page
    }

    /// Frees the caches if there has been no request for some time.
    func dropCaches(idleFor time: TimeAmount) {
        if .now() - lastRequest > time { (archive, cache, newest) = (nil, [], nil) }
    }

    private func open(_ time: UTime?) throws -> Archive {
        guard let archive else {
            let archive = try location.open()
            self.archive = archive
            return archive
        }
        if live != nil, try time.map({ try archive.lastCommit?.time ?? .zero < $0 }) ?? true {
            try archive.refresh()
        }
        return archive
    }

    private func render(_ archive: Archive, at time: UTime?, _ timeline: Timeline) throws -> [UInt8] {
        let state: Archive.State
        do {
            state = try archive.state(at: time)
        } catch let error as StoreError where error.kind == .inputOutput {
            // An old segment may have been thinned out meanwhile.
            try archive.refresh()
            state = try archive.state(at: time)
        }
        // A followed cluster is still in the state of its last commit. Without a follower, time ends at that
        // commit.
        let now = time ?? (live == nil ? state.mark.time : max(state.mark.time, .now))
        let monitor = try Monitor.offline(store: state.store, name: nil, now: now)
        let events = timeline.events(until: now.inSeconds).map { ($0.time, $0.level, $0.text) }
        let silentUntil = live?.silentUntil
        let pauses = timeline.observed.unobserved(
            from: events.first?.0 ?? 0, to: now.inSeconds, silentUntil: silentUntil)
        var picture = ClusterOverview(
            of: monitor, events: EventPicture(described: events, unobserved: pauses))
        let unobserved =
            time == nil
            ? silentUntil.flatMap { UnobservedTime(from: state.mark.time, to: $0) } : state.unobserved
        picture.unobservedNow = unobserved.map { $0.from.inSeconds...$0.to.inSeconds }
        picture.isLive = false
        picture.storeBytes = Archive.size(of: location.path)
        picture.moment = PictureMoment(
            made: state.mark.time.inSeconds,
            newest: try archive.lastCommit?.time.inSeconds ?? now.inSeconds, version: state.mark.version,
            doubt: state.warning, isFollowed: live != nil, trouble: live?.outage)
        return picture.json
    }
}
