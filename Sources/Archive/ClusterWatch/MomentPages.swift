import CephEncoding
import CephTypes
import ClusterArchive
import Monitor
import MonitorStore
import NIOCore
import StatusPage
import StoreAnalysis

/// Draws the cluster as it was at any moment of an archive. It reads files, so it has a thread of its own.
final class MomentPages {
    /// A page of a large cluster has a megabyte.
    private static let cacheSize = 32 << 20

    private let place: ArchivePlace
    private let live: Pulse?
    private var archive: Archive?
    private var asked = NIODeadline.now()
    private var made: [(second: UInt32, page: [UInt8])] = []
    /// The newest state's page, and how long it took.
    private var newest: (page: [UInt8], at: NIODeadline, cost: TimeAmount)?

    /// - Parameter live: nil for an archive that nobody writes.
    init(_ place: ArchivePlace, live: Pulse?) { (self.place, self.live) = (place, live) }

    /// - Parameters:
    ///   - time: in seconds since 1970; nil for the newest state.
    ///   - line: what happened until then.
    func page(at time: Double?, _ line: TimeLine) throws -> [UInt8] {
        asked = .now()
        guard let time else { return try newestPage(line) }
        let second = UInt32(time)
        if let known = made.first(where: { $0.second == second }) { return known.page }
        let asked = UTime(seconds: second, nanoseconds: 999_999_999)
        let page = try draw(open(asked), at: asked, line)
        // More may still come to a moment that has just been.
        if try open(asked).lastCommit.map({ $0.time > asked }) ?? false {
            made.append((second, page))
            while made.reduce(0, { $0 + $1.page.count }) > Self.cacheSize { made.removeFirst() }
        }
        return page
    }

    /// However many ask, drawing takes a tenth of a processor at most.
    private func newestPage(_ line: TimeLine) throws -> [UInt8] {
        let now = NIODeadline.now()
        if let newest, now - newest.at < max(.seconds(1), newest.cost * 10) { return newest.page }
        let archive = try open(nil)
        let page = try draw(archive, at: nil, line)
        let end = NIODeadline.now()
        newest = (page, end, end - now)
        return page
    }

    /// What was read lies in memory until nobody has asked for some time.
    func forget(after time: TimeAmount) {
        if .now() - asked > time { (archive, made, newest) = (nil, [], nil) }
    }

    private func open(_ time: UTime?) throws -> Archive {
        guard let archive else {
            let archive = try place.open()
            self.archive = archive
            return archive
        }
        if live != nil, try time.map({ try archive.lastCommit?.time ?? .zero < $0 }) ?? true {
            try archive.refresh()
        }
        return archive
    }

    private func draw(_ archive: Archive, at time: UTime?, _ line: TimeLine) throws -> [UInt8] {
        let state: Archive.State
        do {
            state = try archive.state(at: time)
        } catch let error as StoreError where error.kind == .inputOutput {
            // An old segment may have been thinned out meanwhile.
            try archive.refresh()
            state = try archive.state(at: time)
        }
        // Of a cluster that is followed, nothing has changed since its last commit. An archive ends with it.
        let now = time ?? (live == nil ? state.mark.time : max(state.mark.time, .now))
        let monitor = try Monitor.offline(store: state.store, name: nil, now: now)
        let events = line.events(until: now.seconds1970).map { ($0.time, $0.level, $0.text) }
        var picture = ClusterPicture(of: monitor, events: EventPicture(told: events))
        picture.isLive = false
        picture.storeBytes = Archive.size(of: place.path)
        picture.moment = PictureMoment(
            made: state.mark.time.seconds1970,
            newest: try archive.lastCommit?.time.seconds1970 ?? now.seconds1970, version: state.mark.version,
            doubt: state.doubt, isFollowed: live != nil, trouble: live?.trouble)
        return picture.json
    }
}
