import ArgumentParser
import CephCommon
import FoundationEssentials
import Glibc
import MonitorDaemon
import MonitorStore
import SystemSupport

/// A temporary directory on a disk that is measured.
struct MeasuredDisk {
    /// The directory that the user has named.
    let directory: String
    let scratch: String

    static func validate(_ directories: [String]) throws {
        guard let wrong = directories.first(where: { !FileSystem.isDirectory($0) }) else { return }
        throw ValidationError(
            "--directory \(wrong): not a directory; give an existing one on the disk to measure")
    }

    /// Runs `body` with a temporary directory in each of `directories`, and removes them, also after Ctrl-C.
    static func around<Value>(_ directories: [String], _ body: ([MeasuredDisk]) throws -> Value) throws
        -> Value
    {
        let disks = directories.map {
            MeasuredDisk(directory: $0, scratch: "\($0)/monbench-\(UUID().uuidString)")
        }
        let stop = DeferredStop()
        defer {
            for disk in disks { disk.remove() }
            stop.end()
        }
        for disk in disks { try FileSystem.makeDirectory(disk.scratch, mode: 0o700) }
        return try body(disks)
    }

    /// A store's last compaction may still create files while they are being removed.
    private func remove() {
        for _ in 0..<100 where FileSystem.exists(scratch) {
            if (try? FileSystem.removeTree(scratch)) == nil { usleep(50_000) }
        }
    }

    /// Fails unless stores of this size leave half of the free space to the disk's other users, such as a monitor.
    func requireSpace(for bytes: Int) throws {
        let needed = 2 * UInt64(bytes)
        guard let free = DiskSpace(of: scratch)?.free, free < needed else { return }
        throw BenchError(
            "cannot measure \(directory): it has \(CephUnits.bytes(free)) free, and the benchmark needs "
                + "\(CephUnits.bytes(needed)); free some space, or choose a smaller load")
    }

    /// Ends a benchmark after a stop signal.
    static func checkForStop() throws {
        if DeferredStop.isPending { throw BenchError("interrupted") }
    }

    /// Describes a benchmark on this disk. A sync's latency depends on the file system.
    func conditions(_ workload: Workload, valueSize: Int, engines: [StoreEngine]) -> BenchDocument {
        BenchDocument(
            valueSize: valueSize, workload: workload,
            engine: engines.isEmpty ? nil : engines.map(\.rawValue).joined(separator: ","),
            directory: FileSystem.absolute(directory), fileSystem: Self.fileSystem(of: scratch))
    }

    /// For example "xfs", or "ext4 without a journal".
    private static func fileSystem(of directory: String) -> String {
        switch FileSystemType(of: directory) {
        case .ext4: "ext4" + journal(ofExt4: directory)
        case let type?: "\(type)"
        case nil: "an unrecognized file system"
        }
    }

    private static func journal(ofExt4 directory: String) -> String {
        guard let device = HostDisks.blockDevice(of: directory),
            let task = FileSystem.text(of: "/sys/fs/ext4/\(device)/journal_task")
        else { return "" }
        return task.hasPrefix("<none>") ? " without a journal" : " with a journal"
    }
}
