import Foundation

/// A scenario as text. Each block has commands, a line `----`, and their expected output. See
/// `docs/testing.md`.
struct ScenarioScript {
    /// One block of commands with its output. Lines that begin with `#` are comments.
    struct Block: Equatable {
        var commands: [String]
        var expected: [String]
    }
    var blocks: [Block]

    /// REWRITE_SCRIPTS=1 replaces the expected output with the actual output. Review the result before committing it.
    static let isRewriting = ProcessInfo.processInfo.environment["REWRITE_SCRIPTS"] == "1"

    init(_ text: String) {
        blocks = []
        var block = Block(commands: [], expected: [])
        var isOutput = false
        for line in text.split(separator: "\n", omittingEmptySubsequences: false).map(String.init) {
            if line == "----" {
                isOutput = true
            } else if isOutput, line.isEmpty {
                blocks.append(block)
                block = Block(commands: [], expected: [])
                isOutput = false
            } else if isOutput {
                block.expected.append(line)
            } else {
                block.commands.append(line)
            }
        }
        if isOutput || block.commands.contains(where: { !$0.isEmpty }) { blocks.append(block) }
    }

    /// Runs the script, and returns the actual output of each block.
    func run() throws -> [[String]] {
        let runner = ScenarioRunner()
        return try blocks.map { block in try block.commands.flatMap { try runner.run($0) } }
    }

    /// Returns the script's text with `outputs` as the expected output.
    func text(with outputs: [[String]]) -> String {
        zip(blocks, outputs).map { block, output in
            (block.commands + ["----"] + output).joined(separator: "\n") + "\n"
        }.joined(separator: "\n")
    }
}

/// An error in a line of a script.
struct ScenarioError: Error, CustomStringConvertible {
    let description: String
}
