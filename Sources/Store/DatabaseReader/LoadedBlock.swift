/// A verified and decompressed block that owns its bytes.
///
/// Not changed after `init`, hence safe to share between threads.
final class LoadedBlock: @unchecked Sendable {
    let contents: UnsafeBufferPointer<UInt8>
    /// The buffers that own the bytes of `contents`.
    private let stored = ByteBuffer()
    private let scratch = BlockScratch()

    /// The bytes of memory that the block occupies.
    var footprint: Int { stored.capacity + (scratch.isUsed ? contents.count : 0) }

    init(_ handle: BlockHandle, of file: ReadOnlyFile, _ decoder: BlockDecoder, isData: Bool) throws {
        let count = handle.size + BlockHandle.trailerSize
        try stored.reserve(count, keeping: 0, for: file.displayName)
        try file.read(into: stored.base, count: count, at: handle.offset)
        contents = try decoder.decode(UnsafePointer(stored.base), handle, scratch: scratch, isData: isData)
    }
}
