import NIOCore

/// A cache of a segment's decompressed parts, shared by all states of the segment.
final class PartContents {
    let parts: [Segment.Part]
    /// How often a part was decompressed.
    private(set) var expansions = 0
    private var cache: [UInt32: (content: ByteBuffer, lastUse: Int)] = [:]
    private var cachedBytes = 0
    private var uses = 0
    /// Two full frames fit, because key order alternates between the copy and the commits.
    private let cacheSize: Int

    init(_ parts: [Segment.Part]) {
        self.parts = parts
        // Snapshots have smaller frames than archives, and older archives have larger ones.
        let largest = Int(clamping: parts.map(\.header.contentSize).max() ?? 0)
        let frameSize = min(max(largest, FrameHeader.contentLimit / 2), 2 * FrameHeader.contentLimit)
        cacheSize = frameSize * 9 / 4
    }

    func dropCache() {
        cache = [:]
        cachedBytes = 0
    }

    func content(of part: UInt32) throws -> ByteBuffer {
        uses += 1
        if let content = cache[part]?.content {
            cache[part] = (content, uses)
            return content
        }
        let source = parts[Int(part)]
        let size = Int(clamping: source.header.contentSize)
        let content = try source.file.content(of: source.frame, reusing: makeSpace(for: size))
        expansions += 1
        cache[part] = (content, uses)
        cachedBytes += content.readableBytes
        return content
    }

    /// Drops the least recently used parts, until a new one fits.
    /// - Returns: a dropped buffer of a similar size, if there is one. Without such reuse, the heap fragments by several frames.
    private func makeSpace(for size: Int) -> ByteBuffer {
        var spare = ByteBuffer()
        guard cachedBytes > cacheSize - size else { return spare }
        let oldestFirst = cache.sorted { $0.value.lastUse < $1.value.lastUse }.map(\.key)
        for part in oldestFirst where cachedBytes > cacheSize - size {
            guard let dropped = cache.removeValue(forKey: part)?.content else { continue }
            cachedBytes -= dropped.readableBytes
            if dropped.capacity >= size, dropped.readableBytes / 2 <= size { spare = dropped }
        }
        return spare
    }
}
