import DatabaseReader
import SystemSupport

/// Tracks which write-ahead log a database appends to. Neither engine reports that.
struct CurrentLog {
    private let database: String
    private var path = ""
    private var size = 0
    /// The number of the log that received the last write; 0 if there is none, or it has been deleted.
    private(set) var number: UInt64 = 0

    init(of database: String) { self.database = database }

    /// Must be called after every write. Lists the directory only if the known log has not grown.
    mutating func update() {
        let grown = Self.size(of: path)
        guard grown <= size else {
            size = grown
            return
        }
        (number, path, size) = (0, "", 0)
        // A compaction may have started a newer log since the write, so empty logs do not count.
        for name in (try? namesOfFiles(in: database)) ?? [] {
            guard let candidate = FileNames.logNumber(name), candidate > number else { continue }
            let bytes = Self.size(of: "\(database)/\(name)")
            if bytes > 0 { (number, path, size) = (candidate, "\(database)/\(name)", bytes) }
        }
    }

    private static func size(of path: String) -> Int {
        (try? FileStatus(of: path).size) ?? 0
    }
}
