import CephCluster
import CephCommon
import CephEncoding
import Monitor
import MonitorStore
import NIOCore
import SystemSupport

/// The files and directories of self-repair in a monitor's data directory.
///
/// | name | contents |
/// | --- | --- |
/// | `monmap_copy` | the monmap, for finding peers without the store |
/// | `mon_key_copy` | the `mon.` key of the auth database, which a rotation makes newer than `keyring` |
/// | `self_repair_off` | exists while the cluster's configuration turns `mon_self_repair` off |
/// | `store_diverged` | exists while `store.db` is the store that a scrub found wrong |
/// | `store.db.incoming` | the copy of a peer's store, until it is complete |
/// | `store.db.corrupt-N` | a store that was replaced |
///
/// The last two are inside `store.db` if that directory cannot be exchanged (``StoreExchange``).
struct RepairFiles: Sendable {
    private static let newSuffix = "incoming"
    private static let keptSuffix = "corrupt"

    let directory: String

    var database: String { "\(directory)/store.db" }
    var incoming: String { "\(database).\(Self.newSuffix)" }
    var divergedNote: CheckedFile { CheckedFile(path: "\(directory)/store_diverged") }
    private var monMapCopy: CheckedFile { CheckedFile(path: "\(directory)/monmap_copy") }
    var keyCopy: CheckedFile { CheckedFile(path: "\(directory)/mon_key_copy") }
    private var offNote: CheckedFile { CheckedFile(path: "\(directory)/self_repair_off") }

    // MARK: What a repair needs from the store

    /// The parts of the store that a repair cannot read from it.
    struct Settings: Equatable, Sendable {
        let monMap: ByteBuffer
        let isEnabled: Bool
        var key: CryptoKey?
    }

    func save(_ settings: Settings) throws {
        if monMapCopy.read() != settings.monMap { try monMapCopy.write(settings.monMap) }
        if settings.key != savedKey {
            if let key = settings.key { try keyCopy.write(CephEncoder.encode(key)) } else { keyCopy.remove() }
        }
        if settings.isEnabled { offNote.remove() } else if !isTurnedOff { try offNote.write(ByteBuffer()) }
    }

    var savedKey: CryptoKey? { keyCopy.read().flatMap { try? CephDecoder.decode(CryptoKey.self, from: $0) } }

    var isTurnedOff: Bool { FileSystem.exists(offNote.path) }

    /// The saved monmap; without one, the newest monmap that can be salvaged from the corrupt store.
    func monMap() -> MonMap? {
        if let saved = monMapCopy.read(), let map = try? CephDecoder.decode(MonMap.self, from: saved) {
            return map
        }
        var newest: MonMap?
        guard let cursor = try? SalvagedStore(path: database).makeCursor() else { return nil }
        var moved: Void? = try? cursor.seekToFirst()
        while moved != nil, cursor.isValid {
            let key = StoreKey(combined: cursor.rawKey)
            if key.prefix == StorePrefix.monMap, let epoch = UInt32(key.key), epoch > newest?.epoch ?? 0 {
                newest =
                    (try? CephDecoder.decode(MonMap.self, from: ByteBuffer(bytes: cursor.rawValue))) ?? newest
            }
            moved = try? cursor.next()
        }
        return newest
    }

    /// Rewrites a missing or corrupt `kv_backend`, without which Ceph's monitor cannot open the store.
    func restoreBackendFile() throws {
        let files = try MonitorDirectory(path: directory)
        guard files.backend != files.engine.rawValue else { return }
        try MonitorDataDirectory.write("\(files.engine.rawValue)\n", to: "\(directory)/kv_backend")
    }

    // MARK: Scrub verdicts

    var hasDiverged: Bool {
        StoreGeneration(ofDatabase: database)?.numbers(in: divergedNote.read()).first != nil
    }

    var divergence: StoreError {
        StoreError(
            .corruption,
            "a scrub found that it differs from the stores of a majority (to use it anyway, remove \(divergedNote.path))"
        )
    }

    /// Records that the store has diverged. Checksums cannot show this, so a later process would not detect
    /// it again.
    func noteDivergence() throws {
        if let generation = StoreGeneration(ofDatabase: database) {
            try divergedNote.write(generation.note(1))
        }
    }

    // MARK: Replacing the store

    /// The bytes of a copy that an earlier process has left, which the next copy replaces.
    var incomingSize: UInt64 {
        StoreExchange.stems(of: database).reduce(0) {
            $0 &+ DatabaseDirectory.size(of: "\($1).\(Self.newSuffix)")
        }
    }

    /// The paths of the replaced stores, oldest first.
    var keptStores: [String] { StoreExchange.numbered(Self.keptSuffix, of: database).map(\.path) }

    /// Locks the corrupt store, and prepares its replacement with a copy.
    func beginExchange() throws -> StoreExchange {
        let files = try MonitorDirectory(path: directory)
        return try StoreExchange(
            files, by: files.engine, newSuffix: Self.newSuffix, keptSuffix: Self.keptSuffix)
    }

    /// Completes a replacement that a crash of an earlier version interrupted between its two renames. If the copy is incomplete after all,
    /// it stays where it is.
    func finishReplacement() throws {
        guard !FileSystem.exists(database), let copy = try? SnapshotStore(path: incoming),
            try copy.value(of: .inSync) == nil, try copy.contains(prefix: StorePrefix.paxos)
        else { return }
        try translated { try FileSystem.rename(incoming, to: database) }
        try MonitorDirectory.sync(path: directory)
    }
}
