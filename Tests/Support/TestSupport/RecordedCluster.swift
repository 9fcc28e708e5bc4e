import Foundation

/// The store of a real cluster's monitor and the monitor's recorded replies in that state, unpacked from
/// `Fixtures/stores/NAME.tar.gz`.
package struct RecordedCluster: Sendable {
    private let directory: TemporaryDirectory
    private let name: String

    /// The monitor's data directory.
    package let store: String
    /// The recorded commands, as typed on the command line.
    package let commands: [String]

    /// The 16.2 cluster, unpacked once for all read-only tests.
    package static let shared = Result { try RecordedCluster() }

    /// - Parameter name: `pacific-rich`, `reef-rich`, `tentacle-rich` or `umbrella-rich`.
    package init(_ name: String = "pacific-rich") throws {
        self.name = name
        directory = try TemporaryDirectory()
        let archive = "\(Fixtures.directory)/stores/\(name).tar.gz"
        let result = try Program.run("tar", ["-xzf", archive, "-C", directory.path])
        guard result.status == 0 else { throw OwnCluster.Failure(description: result.errorText) }
        store = "\(directory.path)/\(name)/mon.a"
        commands = try String(contentsOfFile: "\(directory.path)/\(name)/commands.txt", encoding: .utf8)
            .split(separator: "\n").map(String.init)
    }

    /// The recorded output of `ceph COMMAND`, as JSON or plain text; nil if it was not recorded.
    package func answer(_ command: String, asJSON: Bool) -> String? {
        let name = command.replacingOccurrences(of: " ", with: "-") + (asJSON ? ".json" : ".txt")
        let data = FileManager.default.contents(atPath: "\(directory.path)/\(self.name)/answers/\(name)")
        return data.map { String(decoding: $0, as: UTF8.self) }
    }
}
