import CephCluster
import CephEncoding
import MonitorStore
import SystemSupport
import ToolAdvice

/// Writes the store and the other files of a recovered monitor's data directory.
package struct NewDataDirectory {
    private let plan: RescuePlan
    private let options: StoreOptions
    private let report: (String) -> Void

    package init(_ plan: RescuePlan, context: RecoveryContext) {
        (self.plan, options) = (plan, context.storeOptions)
        report = context.report
    }

    private var rescue: Rescue { plan.rescue }

    /// Creates a data directory, or completes one that has no store. The store is built under another name first.
    package func create(at path: String, engine: StoreEngine) throws {
        guard !FileSystem.exists("\(path)/store.db/CURRENT") else {
            throw ToolError(
                .refused,
                "cannot create a store in \(path): it has one that cannot be opened; move store.db away")
        }
        // An existing directory may be a mount point or a symbolic link, which a rename cannot replace.
        let exists = FileSystem.isDirectory(path)
        if !exists { try Self.makeParents(of: path) }
        let scratch = ScratchDirectory(beside: exists ? "\(path)/store.db" : path)
        defer { withExtendedLifetime(scratch) {} }
        let unfinished = try scratch.newPath()
        let directory = try MonitorDirectory.create(path: unfinished, engine: engine)
        try writeDatabase(at: directory.database, engine: engine)
        try writeFiles(to: unfinished)
        try MonitorDirectory.sync(path: unfinished)
        try adoptOwner(unfinished, for: path)
        if exists { return try moveContents(of: unfinished, to: path) }
        try translated { try FileSystem.rename(unfinished, to: path) }
        try translated { try FileSystem.syncDirectory("\(path)/..") }
    }

    /// A newly installed host may lack the directories above. The monitor's user must be able to enter them.
    private static func makeParents(of path: String) throws {
        let parent = FileSystem.parent(of: path)
        guard !FileSystem.exists(parent) else { return }
        try makeParents(of: parent)
        try translated {
            try FileSystem.makeDirectory(parent, mode: 0o755)
            try OpenFile(directory: parent).setMode(0o755)
            try FileSystem.syncDirectory(FileSystem.parent(of: parent))
        }
    }

    private func moveContents(of unfinished: String, to path: String) throws {
        func move(_ name: String) throws {
            try translated { try FileSystem.rename("\(unfinished)/\(name)", to: "\(path)/\(name)") }
        }
        for name in try FileSystem.names(in: unfinished) where name != "store.db" {
            if name != "keyring" || !FileSystem.exists("\(path)/keyring") { try move(name) }
        }
        // The directory counts as a store once it has a database, so the other files must be durable first.
        try MonitorDirectory.sync(path: path)
        try move("store.db")
        try MonitorDirectory.sync(path: path)
    }

    func writeDatabase(at path: String, engine: StoreEngine) throws {
        var options = options
        options.createIfMissing = true
        let database = try engine.open(path, options: options)
        try rescue.write { try database.apply($0, sync: false) }
        try database.compactAll()
        // One synced write makes all earlier writes durable.
        try database.apply(StoreTransaction(), sync: true)
        try LiveData(of: database).expansionWarning(for: path, engine: engine).map(report)
    }

    /// Writes the keyring and the other small files. A new `client.admin` key is saved too, because it exists nowhere else.
    /// - Parameter keepingKeyring: whether an existing `keyring` file is left unchanged.
    func writeFiles(to directory: String, keepingKeyring: Bool = false) throws {
        let ring = KeyRing([
            AuthEntityName(.mon): EntityAuth(key: plan.monitorKey, capTexts: [("mon", "allow *")])
        ])
        if !keepingKeyring || !FileSystem.exists("\(directory)/keyring") {
            try Self.write(ring.plain, to: "\(directory)/keyring")
        }
        if rescue.monMap.minMonRelease >= .pacific {
            try Self.write("\(rescue.monMap.minMonRelease.name)\n", to: "\(directory)/min_mon_release")
        }
        let admin = AuthEntityName(.client, "admin")
        if plan.hasNewAdminKey, let auth = rescue.authKeys.state.keys.secrets[admin] {
            try Self.write(KeyRing([admin: auth]).plain, to: "\(directory)/ceph.client.admin.keyring")
        }
    }

    private static func write(_ text: String, to path: String) throws {
        try translated {
            let file = try OpenFile(overwriting: path, mode: 0o600)
            // The file gets the directory's owner, because the monitor may run as another user.
            if let parent = try? FileStatus(of: FileSystem.parent(of: path)) {
                try? file.setOwner(parent.owner)
            }
            try file.write(text.cephBytes)
            try file.sync()
            try file.close()
        }
    }

    /// The user that the monitor runs as (`ceph`). That user owns the data directory or, if a new file system is mounted there, a
    /// directory above it. Nil if root owns all of them.
    package static func owner(for path: String) -> FileOwner? {
        sequence(first: path) { FileSystem.parent(of: $0) }.prefix(3).lazy
            .compactMap { try? FileStatus(of: $0).owner }.first { $0.user != 0 }
    }

    private func adoptOwner(_ directory: String, for path: String) throws {
        guard FileOwner.ofProcess.user == 0, let owner = Self.owner(for: path) else { return }
        if let existing = FileSystem.resolved(path) {
            try translated { try FileSystem.setOwner(of: existing, to: owner) }
        }
        let names = try FileSystem.paths(below: directory)
        for name in [directory] + names.map({ "\(directory)/\($0)" }) {
            try translated { try FileSystem.setOwner(of: name, to: owner) }
        }
    }
}
