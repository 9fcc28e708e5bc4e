import MonitorStore
import SystemSupport

/// Runs non-interactive programs. By default their output goes to stderr, apart from the caller's own output.
package enum ChildProcess {
    /// Runs a program and waits for it to exit.
    /// - Parameters:
    ///   - input: the file to use as stdin.
    ///   - output: the descriptor to use as stdout.
    /// - Returns: the exit status; 127 if the program is not installed.
    package static func run(_ words: [String], input: String = "/dev/null", output: Int32 = 2) throws -> Int32
    {
        var child = Spawn(words)
        child.redirections = [.read(0, from: input), .duplicate(1, of: output)]
        child.searchesPath = true
        return (try? Spawn.wait(for: child.start())) ?? 127
    }

    /// Runs a program with its output in a new file that only its owner can read.
    package static func run(_ words: [String], input: String, outputFile path: String) throws -> Int32 {
        let file = try translated { try OpenFile(creating: path, mode: 0o600) }
        let status = try run(words, input: input, output: file.raw)
        try? file.close()
        return status
    }
}
