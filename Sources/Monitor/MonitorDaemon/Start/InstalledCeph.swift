import CephEncoding
import SystemSupport

/// Finds the release of Ceph whose `ceph-mon` this program replaces, as in an image built from Ceph's.
enum InstalledCeph {
    /// The release is taken from the `ceph` command, a script that names it in its first lines.
    /// - Parameters:
    ///   - program: the name under which this process was started.
    ///   - searchPath: `PATH`, searched after the program's own directory.
    /// - Returns: nil if the program is not called `ceph-mon`, or if there is no such script.
    static func release(replacedBy program: String, searchPath: String) -> CephRelease? {
        let name = "ceph-mon"
        guard program == name || program.hasSuffix("/\(name)") else { return nil }
        let own = program == name ? [] : [program.dropLast(name.count)]
        for directory in own + searchPath.split(separator: ":") {
            if let release = release(inScript: "\(directory)/ceph") { return release }
        }
        return nil
    }

    private static func release(inScript path: String) -> CephRelease? {
        guard let data = FileSystem.contents(ofRegularFile: path) else { return nil }
        let lines = String(decoding: data.prefix(8192), as: UTF8.self).split(separator: "\n")
        let assignment = lines.first { $0.hasPrefix("CEPH_RELEASE ") || $0.hasPrefix("CEPH_RELEASE=") }
        return assignment.flatMap { UInt8($0.filter(\.isNumber)) }.map { CephRelease(rawValue: $0) }
    }
}
