import CephEncoding
import MonitorStore
import NIOCore
import Testing

@testable import ClusterArchive

/// An archive in which neighboring keys are in different frames, and the frames do not fit in the cache.
@Suite struct ReadCostTests {
    private static let frames = 3
    private static let keys = 30
    private let scratch = Scratch()
    private let segment: Segment

    init() throws {
        var cluster = RecordedCluster(seed: 1)
        let writer = try ArchiveWriter(path: scratch.path)
        _ = try cluster.commit()
        try cluster.copy(to: writer)
        for frame in 0..<Self.frames {
            var commit = StoreTransaction()
            commit.put("paxos", "\(frame + 2)", ByteBuffer())
            commit.put("large", "\(frame)", ByteBuffer(repeating: 0, count: FrameHeader.contentLimit))
            for key in stride(from: frame, to: Self.keys, by: Self.frames) {
                commit.put("small", "\(100 + key)", ByteBuffer(string: "value \(key)"))
            }
            try writer.append([(UInt64(frame + 2), cluster.time, commit)])
        }
        let archive = try Archive(path: scratch.path)
        segment = try archive.segment(#require(archive.segments.last))
    }

    @Test func `Reading keys in order decompresses each frame at most twice`() throws {
        let store = try segment.store()
        for _ in 0..<2 {
            for key in 0..<Self.keys {
                #expect(
                    try store.value(of: StoreKey("small", "\(100 + key)"))
                        == ByteBuffer(string: "value \(key)"))
            }
        }
        #expect(segment.contents.expansions <= 2 * Self.frames)
    }

    @Test func `Listing keys decompresses no frame`() throws {
        var count = 0
        try segment.store().forEachKey(beginningWith: StoreKey.range(of: "small").from) { _ in count += 1 }
        #expect(count == Self.keys)
        #expect(segment.contents.expansions == 0)
    }
}
