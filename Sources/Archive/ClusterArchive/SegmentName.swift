import CephEncoding
import MonitorStore
import SystemSupport

/// The files of a segment: `000012-2026-12-24T081452Z.zst` and others beside it.
package struct SegmentName: Equatable, Sendable {
    static let ending = ".zst"
    static let tailEnding = ".tail"
    static let eventsEnding = ".events"

    let folder: String
    /// Segments are read in the order of their numbers.
    let number: Int
    /// The name without its ending.
    let text: String

    /// - Parameter time: that of the copy, for people.
    init(folder: String, number: Int, time: UTime) {
        (self.folder, self.number) = (folder, number)
        let digits = String(number)
        let padded = String(repeating: "0", count: max(0, 6 - digits.count)) + digits
        text = "\(padded)-\(time.toTheSecond.filter { $0 != ":" })Z"
    }

    /// - Returns: nil for a file without this ending.
    init?(folder: String, file: String, ending: String) {
        guard file.hasSuffix(ending), let number = Int(file.prefix { $0 != "-" }), number >= 0 else {
            return nil
        }
        (self.folder, self.number) = (folder, number)
        text = String(file.dropLast(ending.count))
    }

    /// The copy, and the commits that are compressed together.
    var path: String { "\(folder)/\(text)\(Self.ending)" }
    /// The newest commits.
    var tailPath: String { "\(folder)/\(text)\(Self.tailEnding)" }
    /// A segment that is being made.
    var unfinishedPath: String { "\(folder)/\(text).part" }
    /// What happened, told when the segment was complete.
    var eventsPath: String { "\(folder)/\(text)\(Self.eventsEnding)" }

    /// Makes names in the folder durable.
    func syncFolder() throws {
        try translated { try FileSystem.syncDirectory(folder) }
    }
}
