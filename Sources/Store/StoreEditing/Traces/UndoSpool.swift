import CephEncoding
import MonitorStore
import NIOCore
import SystemSupport

/// The file that holds the reverting transactions of a running command, oldest first. If the command is killed, it
/// has the only copy of the old values.
///
/// `replay-trace` replays a spool backwards. Ceph's tool would replay it in the wrong order.
final class UndoSpool {
    private let file: OpenFile
    /// The position of each reverting transaction in the file.
    private var reverts: [Range<Int>] = []
    private var size = 0

    var isEmpty: Bool { reverts.isEmpty }

    /// An empty transaction that identifies a spool, even after it was renamed.
    static func header() throws -> ByteBuffer {
        var bytes = CephEncoder.encode(StoreTransaction())
        bytes.writeString("UNDO-SPOOL")
        return try TraceChecksum.appended(to: bytes)
    }

    /// Creates `TRACE.part`, or `TRACE.2.part` and so on if a killed command has left that file.
    init(forTrace trace: String) throws {
        var (path, number) = ("\(trace).part", 1)
        while FileSystem.exists(path) {
            number += 1
            path = "\(trace).\(number).part"
        }
        file = try OpenFile(creating: path, mode: 0o600)
        try FileSystem.syncDirectory(FileSystem.parent(of: path))
    }

    /// Appends a transaction durably.
    func append(_ revert: StoreTransaction) throws {
        if isEmpty { _ = try write(Self.header()) }
        let range = try write(TraceChecksum.appended(to: CephEncoder.encode(revert)))
        try file.syncData()
        reverts.append(range)
    }

    private func write(_ bytes: ByteBuffer) throws -> Range<Int> {
        let range = size..<size + bytes.readableBytes
        try file.writeBuffer(bytes, at: size)
        size = range.upperBound
        return range
    }

    /// Writes the transactions to a trace file, newest first.
    func writeTrace(to path: String) throws {
        let spooled = try OpenFile(reading: file.path)
        let trace = try path == "-" ? OpenFile(.output) : OpenFile(overwriting: path, mode: 0o600)
        for range in reverts.reversed() {
            try trace.write(Array(spooled.readBuffer(range.count, at: range.lowerBound).readableBytesView))
        }
        try trace.close()
        // The change is durable, so a power loss must not take both the trace and its spool.
        if FileSystem.isRegularFile(path) {
            try FileSystem.sync(path)
            try FileSystem.syncDirectory(FileSystem.parent(of: path))
        }
    }

    /// Removes the file durably, so that a spool found later means that its command was interrupted.
    func remove() throws {
        try FileSystem.remove(file.path)
        try FileSystem.syncDirectory(FileSystem.parent(of: file.path))
    }
}
