import Foundation

/// Sends commands through librados, as applications do (`Scripts/ask.py`).
package enum LibradosClient {
    /// Debian's Python, for which Ceph's bindings are built.
    package static let python = "/usr/bin/python3"

    package static let isInstalled: Bool = {
        guard FileManager.default.isExecutableFile(atPath: python) else { return false }
        return (try? Program.run(python, ["-c", "import rados"]))?.status == 0
    }()

    /// Returns one line per reply, `[code, status, output]`, or a single line if the connection failed.
    /// - Parameters:
    ///   - commands: one JSON object per command.
    ///   - options: Ceph options such as `name=client.x` or `key=…`.
    package static func ask(
        _ configuration: String, _ commands: [String], options: [String] = [], limit: Double = 120
    ) throws -> [String] {
        let files = try TemporaryDirectory()
        try (commands.joined(separator: "\n") + "\n").write(
            toFile: "\(files.path)/commands", atomically: true, encoding: .utf8)
        // Redirect the input from a file, because a pipe would have to be fed while the replies are read.
        let script = "\(Repository.scripts)/ask.py"
        let arguments = ["-c", "exec \"$@\" < \(files.path)/commands", "sh", python, script, configuration]
        let result = try Program.run("/bin/sh", arguments + options, limit: limit)
        let lines = result.text.split(separator: "\n").map(String.init)
        guard !lines.isEmpty else { throw OwnCluster.Failure(description: result.errorText) }
        return lines
    }

    /// The commands of `Fixtures/interop/NAME.jsonl`.
    package static func commands(_ name: String) throws -> [String] {
        try String(contentsOfFile: "\(Fixtures.directory)/interop/\(name).jsonl", encoding: .utf8)
            .split(separator: "\n").map(String.init)
    }
}
