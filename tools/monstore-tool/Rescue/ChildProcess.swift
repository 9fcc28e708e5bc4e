import Glibc
import SystemSupport

/// Runs programs that never ask: their remarks go to standard error, beside this tool's own.
enum ChildProcess {
    /// - Parameters:
    ///   - input: a file.
    ///   - output: a descriptor of this process.
    /// - Returns: its exit status; 127 if it is not installed.
    static func run(_ words: [String], input: String = "/dev/null", output: Int32 = 2) throws -> Int32 {
        var child = Spawn(words)
        child.redirections = [.read(0, from: input), .duplicate(1, of: output)]
        child.searchesPath = true
        return (try? Spawn.wait(for: child.start())) ?? 127
    }

    /// The same with the output in a new file that only its owner may read.
    static func run(_ words: [String], input: String, outputFile path: String) throws -> Int32 {
        let file = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0o600)
        guard file >= 0 else { throw ToolError.file(path) }
        defer { close(file) }
        return try run(words, input: input, output: file)
    }
}
