import ByteText
import CCrashReport
import CephCluster
import Glibc
import Monitor
import SystemPackage
import SystemSupport

/// The user and group to run as (`setuser`, `setgroup`, `setuser_match_path`).
struct Privileges: Equatable {
    var user: uid_t?
    var group: gid_t?
    /// A message for the log.
    private(set) var note: String?
    /// A warning for standard error if the requested switch is not made.
    private(set) var warning: String?

    /// - Throws: ``UsageError`` if there is no such user or group.
    init(_ configuration: DaemonConfiguration) throws {
        let (user, group) = (configuration.path(.setuser), configuration.path(.setgroup))
        guard !user.isEmpty || !group.isEmpty else { return }
        if !user.isEmpty {
            let account = uid_t(user) == nil ? NameService.system.user(named: user) : nil
            guard let id = uid_t(user) ?? account?.id else {
                throw UsageError("--setuser: there is no user '\(user)' on this host")
            }
            (self.user, self.group) = (id, account?.group)
        }
        if !group.isEmpty {
            guard let id = gid_t(group) ?? NameService.system.group(named: group) else {
                throw UsageError("--setgroup: there is no group '\(group)' on this host")
            }
            self.group = id
        }
        note = "set uid:gid to \(self.user ?? 0):\(self.group ?? 0) (\(user):\(group))"
        // Only root can switch, so any other user keeps running as itself.
        guard geteuid() == 0 else {
            let isAlreadyThem = self.user ?? geteuid() == geteuid() && self.group ?? getegid() == getegid()
            self = Privileges(
                warning: isAlreadyThem
                    ? nil
                    : "ignoring --setuser and --setgroup: this process runs as \(Accounts.ofProcess), and only root "
                        + "can switch users"
            )
            return
        }
        try match(configuration.path(.setuser_match_path))
    }

    private init(warning: String?) { self.warning = warning }

    /// Stays root if `path` has a different owner, as Ceph does for stores from before its monitors had their
    /// own user.
    private mutating func match(_ path: String) throws {
        guard !path.isEmpty, user ?? 0 != 0 || group ?? 0 != 0 else { return }
        let owner: FileOwner
        do {
            owner = try FileStatus(of: path).owner
        } catch {
            throw UsageError("--setuser-match-path \(path): \(error.code)")
        }
        if user ?? owner.user == owner.user, group ?? owner.group == owner.group {
            note = "setuser_match_path \(path) owned by \(owner.user):\(owner.group). \(note ?? "")"
        } else {
            self = Privileges(
                warning:
                    "WARNING: will not setuid/gid: \(path) owned by \(owner.user):\(owner.group) and not "
                    + "requested \(user ?? 0):\(group ?? 0)")
        }
    }

    /// Switches the process to the user and group.
    func take() throws {
        if let group {
            // The process would otherwise keep its caller's supplementary groups.
            let isAlone = setgroups(1, [group]) == 0
            guard isAlone, setgid(group) == 0 else { throw failure("--setgroup \(group)") }
        }
        if let user, setuid(user) != 0 { throw failure("--setuser \(user)") }
        if user != nil || group != nil { crash_report_allow_core_dumps() }
    }

    /// Creates the admin socket's directory for the target user, while this process still has its privileges.
    func makeRunDirectory(_ path: String) {
        guard !path.isEmpty, (try? FileSystem.makeDirectory(path, mode: 0o755)) != nil,
            let directory = try? OpenFile(notFollowing: path), (try? directory.status().isDirectory) == true
        else { return }
        // The `umask` has removed the permissions that the socket's clients need.
        try? directory.setMode(0o755)
        try? directory.setOwner(FileOwner(user: user ?? geteuid(), group: group ?? getegid()))
    }

    /// Gives the store's files and the logs to the target user, because root may have created them (`--mkfs`,
    /// `--inject-monmap`). A data directory that belongs to another user is left unchanged.
    func handOver(_ configuration: DaemonConfiguration) {
        guard let user, user != 0, geteuid() == 0 else { return }
        let owner = FileOwner(user: user, group: group ?? getegid())
        Files.giveToOwner(ofDirectory: configuration.dataDirectory, expecting: owner)
        let settings = FileLog.Settings(configuration.options, toStandardError: false)
        for path in [settings.path].compactMap(\.self) + settings.cluster.paths.values {
            Files.give(path, to: owner)
        }
    }

    /// The paths that ``makeRunDirectory(_:)`` would create, and the files of the store that ``handOver(_:)`` would change.
    func pathsToPrepare(_ configuration: DaemonConfiguration) -> Set<String> {
        let (run, data) = (configuration.path(.run_dir), configuration.dataDirectory)
        let created =
            !FileSystem.exists(run)
                && faccessat(AT_FDCWD, FileSystem.parent(of: run).cephCString, W_OK, 0) == 0
            ? [FileSystem.absolute(run)] : []
        guard let user, (try? FileStatus(of: data))?.owner.user == user else { return Set(created) }
        let files = [data, "\(data)/store.db"].flatMap { directory in
            ((try? FileSystem.names(in: directory)) ?? []).map { "\(directory)/\($0)" }
        }
        return Set(created + files.filter { (try? FileStatus(notFollowing: $0)).map(Files.mayGive) == true })
    }

    private func failure(_ what: String) -> UsageError {
        UsageError("\(what): \(Errno.last)")
    }
}
