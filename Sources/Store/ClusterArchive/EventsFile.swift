import CephEncoding
import MonitorStore
import NIOCore
import StoreHistory

/// The events of a segment, which outlive its states. The file is compressed text with one line per event, so
/// `zstd -dc < FILE | grep …` can search it.
struct EventsFile {
    let events: [HistoryEvent]
    /// The unobserved times, which thinning would hide. They are in a second frame, if there are any.
    let unobserved: [UnobservedTime]
    /// Why the second frame may be missing.
    let corruption: String?

    /// - Returns: nil if the events have not been extracted yet.
    init?(_ name: SegmentName, _ keys: ArchiveKeys) throws {
        guard let file = try SegmentFile.open(name.eventsPath, keys) else { return nil }
        guard let frame = file.frames.first, frame.header.kind == .events else {
            throw StoreError(.corruption, file.corruption?.description ?? "\(name.eventsPath) has no events")
        }
        let text = try file.content(of: frame).cephText
        events = text.split(separator: "\n").compactMap { HistoryEvent(line: String($0)) }
        let pauses = try file.frames.dropFirst().first.map { try file.content(of: $0) }?.cephText ?? ""
        unobserved = pauses.split(separator: "\n").compactMap(UnobservedTime.init)
        corruption = file.corruption?.description
    }

    /// Extracts and writes the events of a complete segment.
    static func write(_ segment: Segment, in archive: Archive) throws {
        let keys = archive.keys
        var text = ""
        try archive.forEachNewEvent(in: segment, services: StoreHistory.usualServices, log: LogChoice()) {
            text += $0.line + "\n"
        }
        let unfinished = segment.name.eventsPath + ".part"
        let file = try AppendedFile(unfinished, isTemporary: true)
        let key = segment.parts.map(\.header.key).max() ?? 0
        let pauses = try segment.unobservedTimes().map { $0.line + "\n" }.joined()
        for lines in pauses.isEmpty ? [text] : [text, pauses] {
            try file.append(NewFrame(.events, ByteBuffer(cephText: lines), level: 9, keys, key).bytes)
        }
        try file.move(to: segment.name.eventsPath)
        try segment.name.syncDirectory()
    }
}
