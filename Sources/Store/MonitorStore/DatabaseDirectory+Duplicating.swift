import SystemPackage
import SystemSupport

/// Copies and reads of a closed database's files, which need not be intact.
extension DatabaseDirectory {
    private static let sectorSize = 4096

    /// Gives the files a second name in a new directory, or copies them there. The directory appears only when it is complete.
    /// - Parameter skipsBadSectors: whether zeros stand in for the sectors that the disk cannot read.
    /// - Returns: the number of such bytes.
    @discardableResult
    package static func duplicate(_ source: String, as target: String, skipsBadSectors: Bool = false) throws
        -> Int
    {
        let unfinished = UnfinishedDirectory.path(for: target)
        remove(unfinished)
        defer { remove(unfinished) }
        return try translated {
            try FileSystem.makeDirectory(unfinished, mode: 0o700)
            var skipped = 0
            for name in try names(source) where isData(name) || name == "CURRENT" {
                do {
                    try linkOrCopy(name, from: source, to: unfinished)
                } catch let error as SystemError where error.code == .ioError {
                    // A copy within the kernel does not say which of the two disks has failed.
                    skipped += try copySectors(
                        of: "\(source)/\(name)", to: "\(unfinished)/\(name)", skipping: skipsBadSectors)
                }
            }
            try FileSystem.syncDirectory(unfinished)
            try FileSystem.rename(unfinished, to: target)
            try FileSystem.syncDirectory(FileSystem.parent(of: target))
            return skipped
        }
    }

    /// Reads all files without decoding them, so that corruption hides no read error.
    package static func requireReadable(_ database: String) throws {
        try translated {
            for name in try names(database)
            where isData(name) && FileSystem.isRegularFile("\(database)/\(name)") {
                let file = try OpenFile(reading: "\(database)/\(name)")
                let size = try file.status().size
                var buffer = [UInt8](repeating: 0, count: 1 << 20)
                for offset in stride(from: 0, to: size, by: buffer.count) {
                    try buffer.withUnsafeMutableBytes {
                        try file.read(into: .init(rebasing: $0.prefix(size - offset)), at: offset)
                    }
                }
            }
        }
    }

    /// - Returns: the number of bytes that could not be read.
    private static func copySectors(of source: String, to target: String, skipping: Bool) throws -> Int {
        let input = try OpenFile(reading: source)
        let output = try OpenFile(overwriting: target, mode: 0o600)
        let size = try input.status().size
        var skipped = 0
        for offset in stride(from: 0, to: size, by: sectorSize) {
            var sector = [UInt8](repeating: 0, count: min(sectorSize, size - offset))
            do {
                try sector.withUnsafeMutableBytes { try input.read(into: $0, at: offset) }
            } catch let error as SystemError where error.code == .ioError {
                guard skipping else {
                    throw StoreError(.inputOutput, "\(error)", code: .ioError, isFailedRead: true)
                }
                skipped += sector.count
            }
            try output.write(sector)
        }
        try output.sync()
        return skipped
    }
}
