import CephEncoding
import MonitorStore
import StoreContents
import SystemSupport

/// The names of a segment's files, such as `000012-2026-12-24T081452Z.zst`.
package struct SegmentName: Equatable, Sendable {
    static let suffix = ".zst"
    static let tailSuffix = ".tail"
    static let eventsSuffix = ".events"

    let directory: String
    /// Segments are read in the order of their numbers.
    let number: Int
    /// The file name without its suffix.
    let text: String

    /// - Parameter time: the time of the copy. It only helps operators; readers ignore it.
    init(directory: String, number: Int, time: UTime) {
        (self.directory, self.number) = (directory, number)
        let padded = String(zeroPadded: number, width: 6)
        text = "\(padded)-\(time.toTheSecond.filter { $0 != ":" })Z"
    }

    /// - Returns: nil for a file without this suffix.
    init?(directory: String, file: String, suffix: String) {
        guard file.hasSuffix(suffix), let number = Int(file.prefix { $0 != "-" }), number >= 0 else {
            return nil
        }
        (self.directory, self.number) = (directory, number)
        text = String(file.dropLast(suffix.count))
    }

    /// The file with the full copy and the compressed commits.
    var path: String { "\(directory)/\(text)\(Self.suffix)" }
    /// The file with the newest commits.
    var tailPath: String { "\(directory)/\(text)\(Self.tailSuffix)" }
    /// The temporary file of a segment that is being written.
    var unfinishedPath: String { "\(directory)/\(text).part" }
    /// The file with the events, which are extracted once the segment is complete.
    var eventsPath: String { "\(directory)/\(text)\(Self.eventsSuffix)" }

    /// Makes new and renamed files in the directory durable.
    func syncDirectory() throws {
        try translated { try FileSystem.syncDirectory(directory) }
    }
}
