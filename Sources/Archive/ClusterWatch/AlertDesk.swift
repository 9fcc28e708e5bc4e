import CephEncoding
import CephTypes
import ClusterArchive
import FoundationEssentials
import MonitorStore
import NIOConcurrencyHelpers
import NIOCore
import StatusPage
import StoreAnalysis

/// Sees every commit of a cluster that is followed, and keeps the alerts.
final class AlertDesk {
    private let place: ArchivePlace
    private let line: NIOLockedValueBox<TimeLine>
    private let book: NIOLockedValueBox<AlertBook>
    private let say: @Sendable (String) -> Void
    /// Is called where the line of time lacks events.
    private let onLoss: @Sendable () -> Void
    private var facts: ClusterFacts?
    /// The last version that `facts` has seen.
    private var version: UInt64 = 0
    private var saved = AlertBook()
    private var isSaveFailing = false

    private var file: String { "\(place.path)/alerts.json" }

    /// - Parameter isWanted: whether there is a webhook.
    init(
        _ place: ArchivePlace, _ line: NIOLockedValueBox<TimeLine>, _ book: NIOLockedValueBox<AlertBook>,
        isWanted: Bool, say: @escaping @Sendable (String) -> Void, onLoss: @escaping @Sendable () -> Void
    ) {
        (self.place, self.line, self.book, self.say, self.onLoss) = (place, line, book, say, onLoss)
        if let data = try? Data(contentsOf: URL(fileURLWithPath: file)) {
            do {
                saved = try JSONDecoder().decode(AlertBook.self, from: data)
            } catch {
                say("cannot read \(file), so alerts may be repeated: \(error)")
            }
        }
        let saved = saved
        book.withLockedValue {
            $0 = saved
            $0.isWanted = isWanted
        }
    }

    // MARK: The cluster

    /// Looks at the archive's newest state: at the start, and after versions that nobody saw.
    func catchUp() {
        do {
            let archive = try place.open()
            guard try archive.lastCommit != nil else { return }
            let newest = try archive.state(at: nil)
            guard newest.mark.version != version else { return }
            var before = facts
            let last = book.withLockedValue { $0.time }
            if before == nil, last > 0, let time = UInt32(exactly: last.rounded()) {
                before = try? ClusterFacts(archive.state(at: UTime(seconds: time)).store)
            }
            if facts != nil { onLoss() }
            let now = try ClusterFacts(newest.store)
            (facts, version) = (now, newest.mark.version)
            book.withLockedValue { $0.look(at: now, after: before, now: newest.mark.time.seconds1970) }
            save()
        } catch {
            say("alerts are suspended because \(place.path) cannot be read: \(error)")
        }
    }

    func take(_ commits: [Commit]) {
        for commit in commits where commit.version > version {
            guard var next = facts, commit.version == version + 1 else { return catchUp() }
            let before = next
            do {
                let events = try next.apply(commit.transaction, at: commit.time)
                if !events.isEmpty { line.withLockedValue { $0.add(events) } }
            } catch {
                // A record that a newer program has written, perhaps. Whole maps may still be readable.
                return catchUp()
            }
            let after = next
            (facts, version) = (after, commit.version)
            book.withLockedValue { $0.look(at: after, after: before, now: commit.time.seconds1970) }
        }
        save()
    }

    /// Updates the alerts that concern the follower itself.
    func look(_ trouble: String?, writeFailure: String? = nil) {
        book.withLockedValue { $0.look(trouble, writeFailure: writeFailure, now: UTime.now.seconds1970) }
        save()
    }

    /// Writes down what has changed. The time alone is worth it once a minute: what follows is looked at again.
    private func save() {
        let book = book.withLockedValue { $0 }
        guard !book.isLike(saved) || book.time - saved.time > 60 else { return }
        do {
            try JSONEncoder().encode(book).write(to: URL(fileURLWithPath: file), options: .atomic)
            (saved, isSaveFailing) = (book, false)
        } catch {
            if !isSaveFailing {
                say("cannot write \(file), so alerts may be repeated after a restart: \(error)")
            }
            isSaveFailing = true
        }
    }
}

/// What the follower has appended to the archive.
package struct Commit: Sendable {
    let version: UInt64
    let time: UTime
    let transaction: StoreTransaction

    package init(version: UInt64, time: UTime, transaction: StoreTransaction) {
        (self.version, self.time, self.transaction) = (version, time, transaction)
    }
}
