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
        // Older archives have larger frames.
        let largest = Int(clamping: parts.map(\.header.contentSize).max() ?? 0)
        cacheSize = min(max(largest, FrameHeader.contentLimit), 2 * FrameHeader.contentLimit) * 9 / 4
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
        evict(to: cacheSize - Int(clamping: source.header.contentSize))
        let content = try source.file.content(of: source.frame)
        expansions += 1
        cache[part] = (content, uses)
        cachedBytes += content.readableBytes
        return content
    }

    /// Drops the least recently used parts.
    private func evict(to size: Int) {
        guard cachedBytes > size else { return }
        for (part, entry) in cache.sorted(by: { $0.value.lastUse < $1.value.lastUse })
        where cachedBytes > size {
            cache[part] = nil
            cachedBytes -= entry.content.readableBytes
        }
    }
}
