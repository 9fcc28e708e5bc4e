import SystemPackage

/// The files that belong to a corrupt store, according to the readable parts of its MANIFEST.
struct ManifestSalvage {
    private(set) var tables: [UInt64: (level: Int, meta: TableMeta)] = [:]
    /// Tables that the store has replaced by others.
    private(set) var replaced: Set<UInt64> = []
    private(set) var nextFileNumber: UInt64 = 0
    /// The last sequence number that the MANIFEST records.
    private(set) var lastSequence: UInt64 = 0
    private(set) var lost: [LostPart] = []
    private var logNumber: UInt64 = 0
    private var previousLogNumber: UInt64 = 0

    init(_ directory: OpenDirectory, names: [String]) throws {
        guard let name = manifestName(directory, names) else {
            lost.append(LostPart(file: directory.displayName, reason: "no MANIFEST, all files were read"))
            return
        }
        // CURRENT can name an old MANIFEST, for example after a backup was restored.
        if let newest = Self.newest(names), newest != name {
            let other = try Self(newest, in: directory)
            if other.isIntact(names) {
                self = other
                return
            }
        }
        try read(name, in: directory)
    }

    private init(_ name: String, in directory: OpenDirectory) throws { try read(name, in: directory) }

    /// Whether the MANIFEST is intact and complete, and all of its tables exist.
    func isIntact(_ names: [String]) -> Bool {
        let present = Set(names.compactMap(FileNames.tableNumber))
        return lost.isEmpty && nextFileNumber > 0 && !tables.isEmpty
            && tables.keys.allSatisfy(present.contains)
    }

    private static func newest(_ names: [String]) -> String? {
        names.filter(FileNames.isManifest).max { ($0.count, $0) < ($1.count, $1) }
    }

    private mutating func read(_ name: String, in directory: OpenDirectory) throws {
        let contents = try FileContents(directory, name)
        guard var salvage = LogSalvage(contents.bytes, number: nil, file: contents.file) else {
            lost.append(LostPart(file: contents.file, reason: "empty, all files were read"))
            return
        }
        try salvage.forEachPart { part, offset in
            switch part {
            case .record(let record):
                guard let edit = try? VersionEdit(decoding: record.span) else { break }
                apply(edit)
            case .corruption(_, let reason):
                lost.append(LostPart(file: contents.file, offset: offset, reason: reason))
            case .unwritten: break
            }
        }
    }

    func needsLog(_ number: UInt64) -> Bool {
        number >= logNumber || (number == previousLogNumber && number != 0)
    }

    /// Whether an unlisted table may belong to the store, because it is newer than the MANIFEST or the
    /// MANIFEST is corrupt. The tables of a copy have no sequence numbers, so a MANIFEST without any data proves nothing.
    func mayNeedTable(_ number: UInt64, newest: @autoclosure () -> UInt64) -> Bool {
        let isBlank = tables.isEmpty && lastSequence == 0
        return !replaced.contains(number)
            && (!lost.isEmpty || isBlank || number >= nextFileNumber || newest() > lastSequence)
    }

    /// Returns the MANIFEST that CURRENT names or, failing that, the newest MANIFEST.
    private mutating func manifestName(_ directory: OpenDirectory, _ names: [String]) -> String? {
        do {
            let state = try StoreState(of: directory)
            if state.manifest != nil { return state.manifestName }
            lost.append(LostPart(file: directory.displayName(of: state.manifestName), reason: "no such file"))
        } catch {
            lost.append(LostPart(file: directory.displayName(of: FileNames.current), reason: "\(error)"))
        }
        return Self.newest(names)
    }

    private mutating func apply(_ edit: VersionEdit) {
        guard edit.columnFamily == 0 else { return }
        logNumber = max(logNumber, edit.logNumber ?? 0, edit.oldestLogNumber ?? 0)
        previousLogNumber = edit.previousLogNumber ?? previousLogNumber
        nextFileNumber = max(nextFileNumber, edit.nextFileNumber ?? 0)
        lastSequence = max(lastSequence, edit.lastSequence ?? 0)
        for (_, number) in edit.deletedFiles {
            tables[number] = nil
            replaced.insert(number)
        }
        for (level, table) in edit.newFiles {
            tables[table.number] = (level, table)
            replaced.remove(table.number)
        }
    }
}

/// The entire contents of a file, in memory.
struct FileContents {
    private static let largest = 4 << 30
    private static let sectorSize = 4096

    /// The file name for error messages.
    let file: String
    private(set) var bytes = ByteBuffer()

    init(_ directory: OpenDirectory, _ name: String) throws {
        file = directory.displayName(of: name)
        guard let opened = try directory.openIfPresent(name) else {
            throw DatabaseReaderError(.missingFile, file: file, reason: "no such file")
        }
        let count = opened.status.size
        guard count <= Self.largest else {
            throw DatabaseReaderError(
                .unsupported, file: file, reason: "file of more than \(Self.largest) bytes")
        }
        do {
            try opened.read(count: count, at: 0, appendingTo: &bytes)
        } catch let error as DatabaseReaderError where error.systemError == .ioError {
            try readSectors(of: opened)
        }
    }

    /// Fills each bad sector with bytes that fail every checksum. Zeros would pass for the unwritten end of a log.
    private mutating func readSectors(of file: ReadOnlyFile) throws {
        let count = file.status.size
        for offset in stride(from: 0, to: count, by: Self.sectorSize) {
            let size = min(Self.sectorSize, count - offset)
            do {
                try file.read(count: size, at: offset, appendingTo: &bytes)
            } catch let error as DatabaseReaderError where error.systemError == .ioError {
                let filler = [UInt8](repeating: 0xFF, count: size)
                try bytes.append(filler.span, for: file.displayName)
            }
        }
    }
}
