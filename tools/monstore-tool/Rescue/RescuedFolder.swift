import CephEncoding
import CephTypes
import FoundationEssentials
import Glibc
import MonitorStore
import StoreAnalysis

/// The data folder of a rescued monitor. It has its name only once it is complete.
struct RescuedFolder {
    let path: String
    let monitorKey: CryptoKey
    /// Whether nobody else has the administrator's key, so that it must lie here.
    let keepsAdministratorKey: Bool

    func write(_ rescue: Rescue, engine: StoreEngine) throws {
        let unfinished = "\(path).unfinished"
        guard access(unfinished, F_OK) != 0 else {
            throw ToolError(
                status: 64,
                description: "\(unfinished) is there, from an interrupted rescue perhaps: remove it")
        }
        do {
            let directory = try MonitorDirectory.create(path: unfinished, engine: engine)
            try Self.fill(directory.database, engine, rescue)
            try writeFiles(rescue, to: unfinished)
            try MonitorDirectory.sync(path: unfinished)
            try adoptOwner(unfinished)
            rmdir(path)
            guard rename(unfinished, path) == 0 else { throw ToolError.file(path) }
        } catch {
            try? FileManager.default.removeItem(atPath: unfinished)
            throw error
        }
    }

    static func fill(_ path: String, _ engine: StoreEngine, _ rescue: Rescue) throws {
        var options = StoreSettings.shared.options
        options.createIfMissing = true
        let database = try engine.open(path, options: options)
        try rescue.write { try database.apply($0, sync: false) }
        try database.compactAll()
        // One synced write makes those before it durable.
        try database.apply(StoreTransaction(), sync: true)
    }

    /// - Parameter keepingKeyring: the key in a monitor's own folder is the one that it has always had.
    func writeFiles(_ rescue: Rescue, to folder: String, keepingKeyring: Bool = false) throws {
        let ring = KeyRing([
            AuthEntityName(.mon): EntityAuth(key: monitorKey, capTexts: [("mon", "allow *")])
        ])
        if !keepingKeyring || access("\(folder)/keyring", F_OK) != 0 {
            try Self.write(ring.plain, to: "\(folder)/keyring")
        }
        if rescue.monMap.minMonRelease >= .pacific {
            try Self.write("\(rescue.monMap.minMonRelease.name)\n", to: "\(folder)/min_mon_release")
        }
        let administrator = AuthEntityName(.client, "admin")
        if keepsAdministratorKey, let auth = rescue.authKeys.state.keys.secrets[administrator] {
            try Self.write(KeyRing([administrator: auth]).plain, to: "\(folder)/ceph.client.admin.keyring")
        }
    }

    private static func write(_ text: String, to path: String) throws {
        let file = open(path, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0o600)
        guard file >= 0 else { throw ToolError.file(path) }
        // The monitor, which may run as another user, must read it.
        var folder = stat()
        if stat(String(path.prefix(upTo: path.lastIndex(of: "/") ?? path.endIndex)), &folder) == 0 {
            _ = fchown(file, folder.st_uid, folder.st_gid)
        }
        let bytes = Array(text.utf8)
        let count = Glibc.write(file, bytes, bytes.count)
        let code = count < 0 ? errno : ENOSPC
        guard fsync(file) == 0, close(file) == 0, count == bytes.count else {
            throw ToolError.file(path, code)
        }
    }

    /// The monitor runs as the user to whom the folder above belongs (`ceph`).
    private func adoptOwner(_ folder: String) throws {
        var parent = stat()
        guard stat("\(folder)/..", &parent) == 0, parent.st_uid != geteuid() else { return }
        let names = try FileManager.default.subpathsOfDirectory(atPath: folder)
        for name in [folder] + names.map({ "\(folder)/\($0)" })
        where chown(name, parent.st_uid, parent.st_gid) != 0 {
            throw ToolError.file(name)
        }
    }
}
