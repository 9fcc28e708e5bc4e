import SystemSupport

/// Copies of a closed database's files, which need not be intact.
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
                } catch let error as SystemError where error.code == .ioError && skipsBadSectors {
                    skipped += try copyReadableSectors(of: "\(source)/\(name)", to: "\(unfinished)/\(name)")
                }
            }
            try FileSystem.syncDirectory(unfinished)
            try FileSystem.rename(unfinished, to: target)
            try FileSystem.syncDirectory(FileSystem.parent(of: target))
            return skipped
        }
    }

    /// - Returns: the number of bytes that could not be read.
    private static func copyReadableSectors(of source: String, to target: String) throws -> Int {
        let input = try OpenFile(reading: source)
        let output = try OpenFile(overwriting: target, mode: 0o600)
        let size = try input.status().size
        var skipped = 0
        for offset in stride(from: 0, to: size, by: sectorSize) {
            var sector = [UInt8](repeating: 0, count: min(sectorSize, size - offset))
            do {
                try sector.withUnsafeMutableBytes { try input.read(into: $0, at: offset) }
            } catch let error as SystemError where error.code == .ioError {
                skipped += sector.count
            }
            try output.write(sector)
        }
        try output.sync()
        return skipped
    }
}
