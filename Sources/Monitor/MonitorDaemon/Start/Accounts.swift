import Glibc
import SystemSupport

enum Accounts {
    /// The user that this process runs as, by name if it has one.
    static var ofProcess: String { NameService.system.name(ofUser: geteuid()) ?? "user \(geteuid())" }
}
