import CephEncoding
import Consensus
import Dispatch
import Glibc
import NIOConcurrencyHelpers
import SystemPackage

/// Times syncs of a small file next to the database, which tells a slow disk from a busy database.
final class DiskProbe: Sendable {
    /// Linux's `O_TMPFILE`. A file without a name cannot be left behind.
    private static let unnamed = FileDescriptor.OpenOptions(rawValue: 0o20000000 | O_DIRECTORY)

    private let directory: String
    private let clock = WriteClock()
    private let queue = DispatchQueue(label: "disk-probe")
    private let state = NIOLockedValueBox((isRunning: false, hasFailed: false))

    init(directory: String) { self.directory = directory }

    /// Starts a sync unless one is running, and does not wait for it.
    /// - Returns: the timing so far; nil if the latest attempt has failed, as on NFS or a full disk.
    func poll() -> DiskActivity? {
        state.withLockedValue { state in
            if !exchange(&state.isRunning, with: true) { queue.async { [self] in measure() } }
            return state.hasFailed ? nil : clock.activity
        }
    }

    private func measure() {
        var hasFailed = false
        _ = clock.measure(isSync: true) { hasFailed = (try? sync()) == nil }
        state.withLockedValue { $0 = (isRunning: false, hasFailed: hasFailed) }
    }

    static func createUnnamedFile(in directory: String) throws -> FileDescriptor {
        try FileDescriptor.open(
            directory.cephCString, .writeOnly, options: [unnamed, .closeOnExec], permissions: .ownerReadWrite)
    }

    private func sync() throws {
        let file = try Self.createUnnamedFile(in: directory)
        try file.closeAfter {
            try file.writeAll(CollectionOfOne<UInt8>(1))
            guard fdatasync(file.rawValue) == 0 else { throw Errno(rawValue: errno) }
        }
    }
}
