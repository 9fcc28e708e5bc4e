import CephEncoding
import CephTypes
import MonitorStore

#if canImport(Glibc)
    import Glibc
#endif

extension Archive {
    /// A time range for which an archive has no commits.
    package struct Gap: Equatable, Sendable {
        package var from: UTime
        package var to: UTime
        /// The number of missing commits.
        package var versions: UInt64
    }

    /// The gaps between the first copy and the newest commit.
    package func gaps() throws -> [Gap] {
        var gaps: [Gap] = []
        var before: ArchiveMark?
        for name in segments {
            guard let (first, last) = try unlessCorrupt(ends(of: name)) else { continue }
            if let before, first.version > before.version {
                gaps.append(Gap(from: before.time, to: first.time, versions: first.version - before.version))
            }
            before = last
        }
        return gaps
    }

    /// The time of the first state; nil for an empty archive.
    package var firstTime: UTime? {
        get throws {
            for name in segments {
                if let time = try unlessCorrupt(ends(of: name).first.time) { return time }
            }
            return nil
        }
    }

    /// The total size of an archive's files in bytes.
    package static func size(of path: String) -> UInt64 {
        guard let directory = opendir(path) else { return 0 }
        defer { closedir(directory) }
        var total: UInt64 = 0
        while let entry = readdir(directory) {
            var status = stat()
            let name = withUnsafePointer(to: &entry.pointee.d_name) {
                $0.withMemoryRebound(to: CChar.self, capacity: 256) { String(cString: $0) }
            }
            if stat("\(path)/\(name)", &status) == 0, status.st_mode & S_IFMT == S_IFREG {
                total += UInt64(max(0, status.st_size))
            }
        }
        return total
    }
}
