import ByteText
import Glibc

/// The arguments and environment of this process. The standard library's versions replace invalid UTF-8, so
/// different names would become equal.
package enum Invocation {
    /// The program's name, followed by its arguments.
    package static var arguments: [String] { strings(at: CommandLine.unsafeArgv) }

    package static var environment: [String: String] {
        let pairs = strings(at: environ).map {
            $0.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false).map(String.init)
        }
        return Dictionary(pairs.filter { $0.count == 2 }.map { ($0[0], $0[1]) }) { first, _ in first }
    }

    /// The value of one environment variable, without converting all others.
    package static func variable(_ name: String) -> String? {
        getenv(name).map { String(cephCString: $0) }
    }

    /// The configuration file that `CEPH_CONF` names. As in Ceph, that may be a list, of which the first existing file counts.
    package static var cephConfiguration: String? {
        guard let list = variable("CEPH_CONF"), !list.isEmpty else { return nil }
        let paths = list.split(separator: ",").map(String.init)
        return ([list] + paths).first(where: FileSystem.exists) ?? paths.first
    }

    private static func strings(at list: UnsafeMutablePointer<UnsafeMutablePointer<CChar>?>) -> [String] {
        var strings: [String] = []
        while let pointer = list[strings.count] { strings.append(String(cephCString: pointer)) }
        return strings
    }
}
