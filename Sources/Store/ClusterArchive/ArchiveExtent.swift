import CephEncoding
import MonitorStore
import SystemSupport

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
        let files = ((try? FileSystem.names(in: path)) ?? []).compactMap {
            try? FileStatus(of: "\(path)/\($0)")
        }
        return files.filter(\.isRegularFile).reduce(0) { $0 + UInt64($1.size) }
    }
}
