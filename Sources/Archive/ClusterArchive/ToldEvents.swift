import CephTypes
import MonitorStore
import NIOCore
import StoreAnalysis

#if canImport(Glibc)
    import Glibc
#endif

/// The events of a segment, which stay when its states are thinned out. A line each, compressed: `zstd -dc < FILE | grep …`
/// finds them too.
struct ToldEvents {
    let events: [HistoryEvent]

    /// - Returns: nil where the segment has not been told yet.
    init?(_ name: SegmentName, _ keys: ArchiveKeys) throws {
        guard let file = try SegmentFile.open(name.eventsPath, keys) else { return nil }
        guard let frame = file.frames.first, frame.head.kind == .events else {
            throw StoreError(.corruption, file.damage?.description ?? "\(name.eventsPath) has no events")
        }
        let text = String(buffer: try file.content(of: frame))
        events = text.split(separator: "\n").compactMap { HistoryEvent(line: String($0)) }
    }

    /// Writes the events of a segment that is complete.
    static func write(_ segment: Segment, in archive: Archive) throws {
        let keys = archive.keys
        var text = ""
        try archive.forEachNewEvent(in: segment, services: StoreHistory.usualServices, log: LogChoice()) {
            text += $0.line + "\n"
        }
        let unfinished = segment.name.eventsPath + ".part"
        let file = try AppendedFile(unfinished, isTemporary: true)
        let key = segment.parts.map(\.head.key).max() ?? 0
        try file.append(NewFrame(.events, ByteBuffer(string: text), level: 9, keys, key).bytes)
        guard rename(unfinished, segment.name.eventsPath) == 0 else {
            throw ArchiveError.system(segment.name.eventsPath)
        }
        try segment.name.syncFolder()
    }
}
