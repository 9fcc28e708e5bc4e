import MonitorStore
import NIOCore
import SystemSupport

extension CheckedFile {
    func write(_ contents: ByteBuffer) throws {
        try MonitorDataDirectory.write(Self.sealed(contents).readableBytesView, to: path)
    }

    func remove() { try? FileSystem.remove(path) }
}
