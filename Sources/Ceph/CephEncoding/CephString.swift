@_exported import ByteText
import NIOCore

/// Encoded as a u32 length and the bytes.
extension String: CephCodable {
    public init(from decoder: inout CephDecoder) throws {
        let count = try decoder.count()
        guard count > 0 else {
            self.init()
            return
        }
        self = try decoder.withBytes(count) { String(cephBytes: $0) }
    }

    public func encode(into encoder: inout CephEncoder) {
        var text = self
        let written: Void? = text.withUTF8 { utf8 in
            guard String.isPlain(utf8) else { return nil }
            encoder.buffer.append(count: 4 + utf8.count) { room in
                room.storeBytes(of: UInt32(utf8.count).littleEndian, as: UInt32.self)
                if let start = utf8.baseAddress { (room + 4).copyMemory(from: start, byteCount: utf8.count) }
            }
            return ()
        }
        guard written == nil else { return }
        let bytes = cephBytes
        encoder.count(bytes.count)
        encoder.raw(bytes)
    }
}
