import Foundation

/// The shell commands on a Markdown page of the repository.
package struct ManualPage {
    package struct Command: Hashable, Sendable {
        /// The path of the page, relative to the repository.
        package let page: String
        /// The text after a `$`, or an entire `sh` block. Continued lines are joined.
        package let text: String
        /// The lines between the command and the next one, without trailing empty lines.
        package fileprivate(set) var output: [String] = []
    }

    /// The commands in code blocks.
    package private(set) var commands: [Command] = []
    /// The code spans outside blocks that may be commands: a lowercase word followed by more words.
    package private(set) var inlineCommands: [Command] = []
    private let path: String

    package init(_ path: String) throws {
        self.path = path
        let text = try String(contentsOf: Repository.root.appendingPathComponent(path), encoding: .utf8)
        // Prose and code blocks alternate.
        for (index, part) in text.split(separator: /\n *```/, omittingEmptySubsequences: false).enumerated() {
            if index % 2 == 0 { addSpans(in: part) } else { addBlock(part) }
        }
    }

    private mutating func addSpans(in prose: Substring) {
        for match in prose.matches(of: /`([^`]+)`/) where match.1.starts(with: /[a-z][a-z0-9.\/-]*\s+\S/) {
            inlineCommands.append(Command(page: path, text: String(match.1.replacing(/\s+/, with: " "))))
        }
    }

    private mutating func addBlock(_ block: Substring) {
        let lines = block.replacing(/\s*\\\n\s*/, with: " ").components(separatedBy: "\n")
        let isScript = lines.first == "sh"
        var found: [Command] = []
        for line in lines.dropFirst() {
            let text = line.trimmingCharacters(in: .whitespaces)
            if text.hasPrefix("$ ") {
                found.append(Command(page: path, text: String(text.dropFirst(2))))
            } else if !found.isEmpty {
                found[found.count - 1].output.append(line)
            }
        }
        for index in found.indices {
            while found[index].output.last == "" { found[index].output.removeLast() }
        }
        if found.isEmpty, isScript {
            found = [Command(page: path, text: lines.dropFirst().joined(separator: "\n"))]
        }
        commands += found
    }
}
