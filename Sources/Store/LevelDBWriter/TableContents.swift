/// The entries of a table that is yet to be written, as uncompressed blocks. Adding entries only copies
/// bytes, so that the slow work of compressing and writing can run for several tables in parallel.
struct TableContents: Sendable {
    struct Block {
        /// The block's byte range in the builder's buffer.
        let range: Range<Int>
        /// The offset in `lastKeys` at which the block's last key ends.
        let lastKeyEnd: Int
    }

    private let targetBlockSize: Int
    private var builder = BlockBuilder(restartInterval: 16)
    private var key: [UInt8] = []
    private(set) var blocks: [Block] = []
    /// The last keys of all blocks, one after the other.
    private(set) var lastKeys: [UInt8] = []
    private(set) var smallest: [UInt8] = []
    /// The size of the user keys and values.
    private(set) var liveBytes = 0

    init(blockSize: Int, capacity: Int) {
        targetBlockSize = blockSize
        builder.reserve(capacity)
    }

    var isEmpty: Bool { smallest.isEmpty }
    var largest: [UInt8] { builder.lastKey }
    var bytes: [UInt8] { builder.bytes }
    var size: Int { builder.bytes.count }

    /// - Parameter trailer: sequence number and kind, the end of an internal key.
    mutating func add(_ userKey: UnsafeRawBufferPointer, trailer: UInt64, _ value: UnsafeRawBufferPointer) {
        key.removeAll(keepingCapacity: true)
        key.append(contentsOf: userKey)
        key.append(fixed64: trailer)
        if isEmpty { smallest = key }
        liveBytes += userKey.count + value.count
        key.withUnsafeBytes { builder.add($0, value) }
        if builder.blockSize >= targetBlockSize { finishBlock() }
    }

    /// Ends the last block.
    mutating func finish() {
        if size > (blocks.last?.range.upperBound ?? 0) { finishBlock() }
    }

    private mutating func finishBlock() {
        builder.finishBlock()
        lastKeys.append(contentsOf: builder.lastKey)
        let start = blocks.last?.range.upperBound ?? 0
        blocks.append(Block(range: start..<size, lastKeyEnd: lastKeys.count))
    }
}
