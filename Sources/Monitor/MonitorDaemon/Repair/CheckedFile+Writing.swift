import FoundationEssentials
import MonitorStore
import NIOCore

extension CheckedFile {
    func write(_ contents: ByteBuffer) throws {
        try MonitorDataDirectory.write(Self.sealed(contents).readableBytesView, to: path)
    }

    func remove() { try? FileManager.default.removeItem(atPath: path) }
}
