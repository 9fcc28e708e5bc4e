import CephEncoding
import MonitorStore
import NIOCore
import SystemSupport

/// Writes one snapshot to a file or a pipe, from front to back.
package final class SnapshotWriter {
    /// How a snapshot is encrypted.
    package enum Encryption: Sendable {
        case passphrase(ArchiveKeys.Secret)
        /// Certificates in PEM format.
        case recipients([[UInt8]])
    }

    /// A quarter of an archive's frame. A fault then costs less data, and the writer holds several copies of a frame.
    private static let frameSize = 4 << 20

    /// The open file and the number of bytes written. It is a class, so that the frame writer can share it.
    final class Output {
        let file: OpenFile
        private(set) var size = 0
        /// Nil for a stream.
        var space: BackupSpace?

        init(_ file: consuming OpenFile) { self.file = file }

        func write(_ bytes: ByteBuffer) throws {
            try space?.take(bytes.readableBytes)
            try translated { try file.write(bytes.readableBytesView) }
            size += bytes.readableBytes
        }
    }

    let keys: ArchiveKeys
    private let output: Output
    private let copy: CopyWriter
    /// The final label of the snapshot before this one.
    private let previous: SnapshotLabel?
    private var label: SnapshotLabel

    /// The number of bytes written.
    package var size: Int { output.size }

    /// Starts a snapshot that belongs to no series.
    package convenience init(to stream: consuming OpenFile, _ encryption: Encryption?, time: UTime) throws {
        try self.init(to: Output(stream), encryption, time: time, number: 1, after: nil)
    }

    init(
        to output: Output, _ encryption: Encryption?, time: UTime, number: UInt64,
        after previous: SnapshotLabel?
    ) throws {
        let key: UInt32
        switch encryption {
        case .passphrase(let secret):
            keys = ArchiveKeys(output.file.path, secret)
            key = try keys.makeEmbedded(for: [])
        case .recipients(let certificates):
            keys = ArchiveKeys(output.file.path, nil)
            key = try keys.makeEmbedded(for: certificates)
        case nil:
            keys = ArchiveKeys(output.file.path, nil)
            key = 0
        }
        self.output = output
        self.previous = previous
        label = SnapshotLabel(time: time, number: number, sealedKey: keys.embedded ?? ByteBuffer())
        copy = CopyWriter(time: time, keys, key, frameSize: Self.frameSize, write: output.write)
        try output.write(label.framed())
    }

    /// Adds a chunk of the copy.
    package func append(_ transaction: StoreTransaction) throws { try copy.append(transaction) }

    /// Writes the last frame and the final label.
    /// - Parameter version: the last Paxos version that the copy has.
    package func finish(version: UInt64, time: UTime) throws -> SnapshotLabel {
        guard let fsid = try copy.cluster else {
            throw StoreError(.notAStore, "the monitor has sent no monmap; has the cluster ever had a quorum?")
        }
        _ = try copy.finish(version: version, time: time)
        label.time = time
        label.fsid = fsid
        label.version = version
        label.frameCount = copy.frameCount
        label.marks = copy.checksums.marks(committed: version)
        label.edit = copy.checksums.edit
        label.history = label.number
        if let previous, copy.checksums.continues(previous.marks, edit: previous.edit) {
            label.history = previous.history
        }
        try output.write(label.framed())
        return label
    }
}
