import Foundation
import Synchronization
import SystemPackage
import SystemSupport

@testable import LevelDBWriter
@testable import OriginalLevelDB

/// Fails a writer at one of its operations.
final class Fault: Sendable {
    enum Kind: Sendable, CaseIterable {
        /// The operation fails because the disk is full, and later operations succeed.
        case fullDisk
        /// The operation fails for another reason.
        case error
        /// The process crashes during the operation, after writing half of the data.
        case crash
        /// The process crashes right after the operation.
        case crashBehind
    }

    private let kind: Kind
    private let number: Int
    private let path: String
    private let count = Mutex(0)

    struct Crash: Error {}

    init(_ kind: Kind, at number: Int, in path: String) {
        self.kind = kind
        self.number = number
        self.path = path
    }

    var directory: DurableDirectory { DurableDirectory(path: path) { try self.meet($0) } }
    /// The number of operations so far.
    var operations: Int { count.withLock { $0 } }
    var wasMet: Bool { operations >= number }

    private func meet(_ operation: FileOperation) throws {
        let now = count.withLock { count in
            count += 1
            return count
        }
        switch kind {
        case .fullDisk where now == number: throw LevelDBWriterError(SystemError("write", "test", .noSpace))
        case .error where now == number: throw LevelDBWriterError(SystemError("write", "test", .ioError))
        case .crash where now >= number:
            if now == number, case .write(let name, let bytes) = operation {
                try Data(bytes.prefix(bytes.count / 2)).write(to: URL(fileURLWithPath: "\(path)/\(name)"))
            }
            throw Crash()
        case .crashBehind where now > number: throw Crash()
        default: break
        }
    }
}

/// A model of a disk after a power failure. Unsynced bytes, and name changes since the last directory sync,
/// may survive in any combination.
struct Disk {
    private enum NameChange {
        case link(String, Int)
        case unlink(String)
    }

    private var contents: [Int: (bytes: Data, isSynced: Bool)] = [:]
    private var visible: [String: Int] = [:]
    private var durable: [String: Int] = [:]
    private var pending: [NameChange] = []

    /// Creates a disk on which all files are durable.
    init(_ files: [String: Data]) {
        for (name, bytes) in files {
            durable[name] = contents.count
            contents[contents.count] = (bytes, true)
        }
        visible = durable
    }

    mutating func apply(_ operation: FileOperation) {
        switch operation {
        case .create(let name):
            let file = contents.count
            contents[file] = (Data(), false)
            visible[name] = file
            pending.append(.link(name, file))
        case .write(let name, let bytes):
            if let file = visible[name] { contents[file] = (Data(bytes), false) }
        case .sync(let name):
            if let file = visible[name] { contents[file]?.isSynced = true }
        case .rename(let old, let new):
            guard let file = visible.removeValue(forKey: old) else { return }
            visible[new] = file
            pending += [.unlink(old), .link(new, file)]
        case .syncNames:
            durable = visible
            pending = []
        case .remove(let name):
            visible[name] = nil
            pending.append(.unlink(name))
        }
    }

    /// One possible set of files after the failure.
    func files(_ random: inout some RandomNumberGenerator) -> [String: Data] {
        var names = durable
        for change in pending where Bool.random(using: &random) {
            switch change {
            case .link(let name, let file): names[name] = file
            case .unlink(let name): names[name] = nil
            }
        }
        return names.mapValues { file in
            guard let (bytes, isSynced) = contents[file] else { return Data() }
            if isSynced || bytes.isEmpty { return bytes }
            let kept = Int.random(in: 0...bytes.count, using: &random)
            // Some file systems extend a file to its new length but fill it with zeros.
            return Bool.random(using: &random) ? bytes.prefix(kept) : Data(count: bytes.count)
        }
    }
}

/// Records a writer's operations.
final class Journal: Sendable {
    private let noted = Mutex<[FileOperation]>([])

    func directory(_ path: String) -> DurableDirectory {
        DurableDirectory(path: path) { operation in self.noted.withLock { $0.append(operation) } }
    }

    var operations: [FileOperation] { noted.withLock { $0 } }
}
