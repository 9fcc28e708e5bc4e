import CephCluster
import CephCommands
import CephCommon
import CephEncoding
import NIOCore
import StoreModel

/// `fs authorize`: grants a client access to a file system, as mon, OSD and MDS capabilities.
struct FSAuthorizeCommand: AuthCommands {
    let service: AuthService

    static let commands: [Command<AuthService>] = [write("fs authorize") { try $0.authorize($1) }]

    private func authorize(_ call: CommandCall) throws -> RequestOutcome {
        let name = try entity(call)
        let kind = try service.keyKind(call)
        let filesystem = try call.arguments.string("filesystem") ?? ""
        let isAny = filesystem == "*" || filesystem == "all"
        guard try isAny || hasFileSystem(filesystem) else {
            throw CommandError(.invalid, "filesystem \(filesystem) does not exist.")
        }
        let wanted = try FileSystemCaps(
            try call.arguments.strings("caps"), of: filesystem, isAny: isAny, at: call.release)
        let caps = try checkedCaps(wanted.list)
        if call.release >= .squid { return try extendCaps(of: name, kind, by: wanted, call) }
        return try AuthEntityCommands(service: service).getOrCreate(
            name, kind, caps, { call.newKeyring($0, $1) },
            mismatch: { _ in
                """
                \(name) already has fs capabilities that differ from those supplied. To generate a new auth key for \
                \(name), first remove \(name) from configuration files, execute 'ceph auth rm \(name)', then execute \
                this command again.
                """
            })
    }

    private func hasFileSystem(_ name: String) throws -> Bool {
        guard let latest = try store.version(.lastCommitted(StorePrefix.mdsMap)), latest > 0,
            let value = try store.value(of: StoreKey(StorePrefix.mdsMap, String(latest)))
        else { return false }
        let map = try CephDecoder.decode(FSMap.self, from: value, named: "mdsmap/\(latest)")
        return map.filesystems.values.contains { $0.mdsMap.fsName == name }
    }

    /// Adds capabilities to an existing entity, as since 19.2. Ceph loses part of the old ones: it reduces
    /// `allow rwx pool=a` to `allow rwx`, which covers every pool, and drops those of other services.
    private func extendCaps(
        of name: AuthEntityName, _ kind: CryptoKey.Kind, by wanted: FileSystemCaps, _ call: CommandCall
    ) throws -> RequestOutcome {
        if service.isPending(name) { return .retry(.whenCommitted) }
        let known = service.auth(of: name)
        var new = known ?? EntityAuth(key: service.newKey(kind))
        try merge(wanted.mds, into: &new, for: "mds", isLeast: false)
        try merge(wanted.mon, into: &new, for: "mon", isLeast: true)
        // One OSD grant serves all directories, so it keeps its write access while any of them is writable.
        let keepsWrites =
            !wanted.allowsWrites
            && FileSystemGrants.allowWrites(new.cap(for: "mds") ?? "", in: wanted.filesystem)
        try merge(wanted.osd, into: &new, for: "osd", isLeast: keepsWrites)
        guard new != known else {
            return .reply(CommandReply(status: "no update for caps of \(name)"))
        }
        try service.add(.add(name, new))
        let status = known == nil ? "" : "updated caps for \(name)"
        return .propose(call.keyring(KeyRing([name: new]), status: status))
    }

    private func merge(_ grants: String, into auth: inout EntityAuth, for service: String, isLeast: Bool)
        throws
    {
        var old = auth.cap(for: service) ?? ""
        // The legacy MDS capability is valid only alone.
        if service == "mds", old == "allow" { old = "allow rwps" }
        guard let merged = FileSystemGrants.merge(grants, into: old, isLeast: isLeast) else { return }
        auth.caps[service] = try checkedCaps([service, merged])[service]
    }
}

/// Splits and merges the individual grants of a capability.
enum FileSystemGrants {
    /// Each new grant replaces the old grant for the same directory or pools, or is appended.
    /// - Parameter isLeast: whether to keep an old grant for the same subject, because it allows at least as much.
    /// - Returns: nil if nothing changes.
    static func merge(_ new: String, into old: String, isLeast: Bool) -> String? {
        if old.isEmpty { return new }
        // A comma inside quotes is not a separator, so such a capability is kept unsplit, at the front.
        let isPlain = !old.contains { "\"';".contains($0) }
        let before = isPlain ? split(old) : [old]
        var grants = before
        for grant in split(new) {
            guard let index = grants.firstIndex(where: { isPlain && subject(of: $0) == subject(of: grant) })
            else {
                if !grants.contains(grant) { grants.append(grant) }
                continue
            }
            guard !isLeast else { continue }
            // `fs authorize` can add `root_squash`, but never removes it.
            let keepsSquash = grants[index].hasSuffix(" root_squash") && !grant.hasSuffix(" root_squash")
            grants[index] = keepsSquash ? grant + " root_squash" : grant
        }
        return grants == before ? nil : grants.joined(separator: ", ")
    }

    /// Whether any grant of an MDS capability allows writes in a file system.
    static func allowWrites(_ capability: String, in filesystem: String) -> Bool {
        let unquoted = capability.filter { !"\"'".contains($0) }
        return unquoted.split { ",;".contains($0) }.contains { grant in
            let words = grant.split(whereSeparator: \.isWhitespace)
            guard words.count > 1, words[0] == "allow" else { return false }
            let writes = words[1].hasPrefix("rw") || words[1] == "*" || words[1] == "all"
            return writes && words.allSatisfy { !$0.hasPrefix("fsname=") || $0 == "fsname=\(filesystem)" }
        }
    }

    /// Splits a capability into grants. Paths lose their leading slash, as they do when Ceph merges grants.
    private static func split(_ text: String) -> [String] {
        var grants: [String] = []
        for piece in text.split(separator: ",") {
            // A comma before a digit separates gids, not grants.
            if piece.first?.isNumber == true, let start = grants.popLast() {
                grants.append("\(start),\(piece)")
            } else {
                grants.append(String(piece))
            }
        }
        return grants.map { grant in
            grant.split(whereSeparator: \.isWhitespace).compactMap(normalized).joined(separator: " ")
        }.filter { !$0.isEmpty }
    }

    /// A word of a grant, with a path made relative; nil for the root path, which restricts nothing.
    private static func normalized(_ word: Substring) -> String? {
        guard word.hasPrefix("path=/") else { return String(word) }
        let path = word.dropFirst("path=".count).drop { $0 == "/" }
        return path.isEmpty ? nil : "path=\(path)"
    }

    /// The subject of a grant: a file system, a directory in it, or its pools.
    /// - Returns: nil for a grant that `fs authorize` would not make.
    private static func subject(of grant: String) -> [Substring]? {
        let words = grant.split(separator: " ")
        guard words.count > 1, words[0] == "allow" else { return nil }
        let isPlain = words[1].first == "r" && words[1].allSatisfy("rwps".contains)
        guard isPlain || words[1] == "*" && words.count > 2 else { return nil }
        return words.dropFirst(2).filter { $0 != "root_squash" }
    }
}

/// The capabilities that `fs authorize` makes of directories and permissions.
private struct FileSystemCaps {
    let filesystem: String
    let mon: String
    let mds: String
    let allowsWrites: Bool

    var osd: String { "allow \(allowsWrites ? "rw" : "r") tag cephfs data=\(filesystem)" }

    /// Services and capabilities, as `auth` takes them.
    var list: [String] { ["mon", mon, "osd", osd, "mds", mds] }

    init(_ arguments: [String], of filesystem: String, isAny: Bool, at release: CephRelease) throws {
        let restriction = isAny ? "" : " fsname=\(filesystem)"
        var grants: [String] = []
        var allowsWrites = false
        var position = 0
        while position + 1 < arguments.count {
            let (path, permissions) = (arguments[position], arguments[position + 1])
            try release >= .squid ? Self.check(permissions) : Self.checkLoosely(permissions, at: release)
            if permissions.hasPrefix("rw") || permissions == "*" { allowsWrites = true }
            var grant = "allow \(permissions)\(restriction)" + (path == "/" ? "" : " path=\(path)")
            position += 2
            if position < arguments.count, arguments[position] == "root_squash" {
                grant += " root_squash"
                position += 1
            }
            grants.append(grant)
        }
        self.filesystem = filesystem
        self.allowsWrites = allowsWrites
        mon = "allow r\(restriction)"
        mds = grants.joined(separator: ", ")
    }

    private static func check(_ permissions: String) throws {
        guard permissions != "*", permissions != "r" else { return }
        if let unknown = permissions.first(where: { !"rwps*".contains($0) }) {
            throw CommandError(.invalid, "Unknown permission flag '\(unknown)'.")
        }
        guard permissions.hasPrefix("r") else {
            throw CommandError(
                .invalid,
                "Permission flags in MDS capability string must be '*' or 'all' or must start with 'r'")
        }
        let others = permissions.dropFirst(2)
        if permissions.hasPrefix("rw"), others.contains("*") {
            throw CommandError(.invalid, "Permission '*' implies all, remove other caps.")
        }
        guard permissions.hasPrefix("rw"), ["", "p", "s", "ps"].contains(others) else {
            throw CommandError(
                .invalid, "Permission flags (except 'rw') must be specified in alphabetical order.")
        }
    }

    /// The lenient check up to 18.2, which leaves most validation to the daemon that parses the capability.
    private static func checkLoosely(_ permissions: String, at release: CephRelease) throws {
        if release >= .quincy {
            guard permissions != "*" else { return }
            guard permissions == "all" || permissions.hasPrefix("r") else {
                throw CommandError(
                    .invalid,
                    "Permission flags in MDS caps must start with 'r' or 'rw' or be '*' or 'all'")
            }
        } else if permissions != "r", !permissions.hasPrefix("rw") {
            throw CommandError(.invalid, "Permission flags must start with 'r' or 'rw'.")
        }
        if let unknown = permissions.dropFirst(2).first(where: { $0 != "p" && $0 != "s" }) {
            throw CommandError(.invalid, "Unknown permission flag '\(unknown)'.")
        }
    }
}
