import ArgumentParser
import ByteText
import ClusterArchive
import ClusterRecovery
import MonitorStore
import StoreContents
import StoreHistory
import StoreUndelete
import SystemSupport
import ToolAdvice

/// The earlier states in which `undelete` looks for what the present one lacks.
struct EarlierState {
    /// The value of `--from`: the path of a store or backup, or a time if `store` is an archive or a backup.
    let from: String?
    let store: StoreArgument
    /// Holds the salvaged copy of a corrupt store. It must outlive the results.
    let scratch: ScratchDirectory

    /// The comparison with one state, and the restorable items from all that were searched.
    struct Found {
        let lost: RestorableItems
        var items: [RestorableItem]
    }

    /// Compares the present with the state that `--from` names. Without that option, it searches the backup's snapshots.
    /// - Parameter words: select the items; all if there are none.
    func find(_ words: [String], missingFrom now: any KeyValueReader) throws -> Found {
        guard let from else { return try search(earlierSnapshots(), for: words, now) }
        let lost = try compare(open(from), now)
        var found = Found(lost: lost, items: lost.named(words))
        guard found.items.isEmpty, words.count > 1, BackupStore.canOpen(from) else { return found }
        // The object may have been deleted before the newest snapshot.
        let earlier = try SnapshotSeries(reading: from).earlier
        if !earlier.isEmpty {
            found.items = try search(earlier, for: words, now).items
        }
        return found
    }

    private func earlierSnapshots() throws -> [SnapshotSeries.Snapshot] {
        guard BackupStore.canOpen(store.path) else {
            throw ValidationError("--from is required, unless PATH is a backup with earlier snapshots")
        }
        let series = try SnapshotSeries(reading: store.path)
        let present = try store.settings.snapshots.choose(from: store.path)?.snapshot.path ?? series.path
        let earlier = series.snapshots.drop { $0.path != present }.dropFirst()
        guard !earlier.isEmpty else {
            throw ValidationError(
                "there is no earlier snapshot next to \(store.path); pass an older state with --from")
        }
        return Array(earlier)
    }

    /// Takes each item from the newest snapshot in which it differs. A name is searched only until it is found.
    ///
    /// A search by name finds only deletions. For a change it would find the value before the present one, such as a revoked
    /// key, even if the operator wants the present one back.
    private func search(
        _ snapshots: [SnapshotSeries.Snapshot], for words: [String], _ now: any KeyValueReader
    ) throws -> Found {
        var found: Found?
        var changes: Set<[String]> = []
        for snapshot in snapshots {
            guard let lost = compare(snapshot, now) else { continue }
            let known = Set(found?.items.map(\.words) ?? [])
            let matches = lost.named(words).filter { !known.contains($0.words) }
            let isList = words.isEmpty || Undelete.isList(words, matching: matches)
            let new = matches.filter { isList || !$0.isChanged }
            for item in matches where !isList && item.isChanged && changes.insert(item.words).inserted {
                Terminal.note("\(item); only --from \(Escape.shellWord(snapshot.path)) reverts that")
            }
            found = Found(lost: lost, items: (found?.items ?? []) + new)
            guard !new.isEmpty, !isList else { continue }
            Terminal.note("using \(snapshot.path), the snapshot of \(snapshot.time.toTheSecond) UTC")
            break
        }
        guard let found else { throw ToolError(.corrupt, "none of the earlier snapshots can be read") }
        return found
    }

    /// - Returns: nil, after a note, for a snapshot that cannot be read. It must not hide the older ones.
    private func compare(_ snapshot: SnapshotSeries.Snapshot, _ now: any KeyValueReader) -> RestorableItems? {
        Terminal.hint("comparing with the snapshot of \(snapshot.time.toTheSecond) UTC")
        do {
            return try compare(store.settings.snapshots.open(file: snapshot.path, salvaging: true), now)
        } catch {
            Terminal.note("skipping \(snapshot.path): \(error)")
            return nil
        }
    }

    private func compare(_ before: any KeyValueReader, _ now: any KeyValueReader) throws -> RestorableItems {
        let lost = try RestorableItems(before: before, now: now)
        for problem in lost.problems { Terminal.note(problem) }
        return lost
    }

    private func open(_ text: String) throws -> any KeyValueReader {
        if store.isBackup, !FileSystem.exists(text), HistoryTime(text) != nil {
            return try store.state(at: text)
        }
        if BackupStore.canOpen(text) { return try store.settings.snapshots.open(file: text, salvaging: true) }
        let old = StoreArgument(path: text, settings: store.settings)
        let (reader, warning) = try old.openSalvaging(scratch)
        if let warning { Terminal.note(warning) }
        return reader
    }
}
