import Foundation

/// Reads a daemon's log from some offset on.
package struct LogReader {
    let path: String
    var offset = 0

    private var contents: Data { FileManager.default.contents(atPath: path) ?? Data() }

    /// The same log without the lines that it has now.
    package func fromNow() -> LogReader { LogReader(path: path, offset: contents.count) }

    /// The complete lines that contain `text`. Searches bytes, because tests poll debug logs of many megabytes.
    package func lines(with text: String) -> [String] {
        let newline = UInt8(ascii: "\n")
        var rest = contents.dropFirst(offset)
        var lines: [String] = []
        while let match = rest.range(of: Data(text.utf8)),
            let end = rest[match.upperBound...].firstIndex(of: newline)
        {
            let start = rest[..<match.lowerBound].lastIndex(of: newline).map { $0 + 1 } ?? rest.startIndex
            lines.append(String(decoding: rest[start..<end], as: UTF8.self))
            rest = rest[end...]
        }
        return lines
    }
}

extension OwnCluster {
    package func logReader(_ name: String) -> LogReader {
        LogReader(path: "\(directory.path)/mon.\(name).log")
    }

    /// A monitor's copy of the cluster log.
    package func clusterLogReader(_ name: String) -> LogReader {
        LogReader(path: "\(directory.path)/mon.\(name).cluster.log")
    }
}
