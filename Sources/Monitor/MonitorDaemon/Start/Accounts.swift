import Glibc
import SystemSupport

/// Looks up the host's users and groups. `/etc/passwd` and `/etc/group` are read first: containers define
/// their accounts there, and a static program may be unable to use other NSS sources.
enum Accounts {
    static func user(named name: String) -> (id: uid_t, group: gid_t)? {
        if let fields = line(of: "/etc/passwd", where: { $0[0] == name }), fields.count > 3,
            let id = uid_t(fields[2]), let group = gid_t(fields[3])
        {
            return (id, group)
        }
        return getpwnam(name).map { ($0.pointee.pw_uid, $0.pointee.pw_gid) }
    }

    static func group(named name: String) -> gid_t? {
        line(of: "/etc/group") { $0[0] == name }.flatMap { $0.count > 2 ? gid_t($0[2]) : nil }
            ?? getgrnam(name)?.pointee.gr_gid
    }

    /// The user that this process runs as, by name if it has one.
    static var ofProcess: String {
        let number = "\(geteuid())"
        return line(of: "/etc/passwd") { $0.count > 2 && $0[2] == number }?[0] ?? "user \(number)"
    }

    private static func line(of path: String, where isWanted: ([String]) -> Bool) -> [String]? {
        let text = String(cephBytes: FileSystem.contents(ofRegularFile: path) ?? [])
        return text.split(separator: "\n").lazy
            .map { $0.split(separator: ":", omittingEmptySubsequences: false).map(String.init) }
            .first(where: isWanted)
    }
}
