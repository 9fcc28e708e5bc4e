import ArgumentParser
import CephCluster
import Glibc
import SystemSupport

/// `-o FILE`: writes the output of a read-only command to a file, as in `ceph` and `monctl`.
struct OutputOption {
    private static let names = ["-o", "--out", "--out-file"]

    /// The file that replaces standard output.
    private var path: String?

    /// Takes the option from `COMMAND PATH …`. `get` and `report` open the file themselves, so their
    /// arguments are translated instead.
    init(takingFrom words: inout [String]) throws {
        guard let command = words.first, let file = try Self.take(from: &words) else {
            if words.first == "report" { Self.completeHTML(in: &words, with: "-") }
            return
        }
        // The other commands print what the operator must see before confirming.
        let readers = MonstoreTool.inspection + [Compare.self]
        guard readers.contains(where: { $0._commandName == command }), !words.contains("--run") else {
            throw ValidationError("-o is only for read-only commands")
        }
        switch command {
        case "get": words.append("--out=\(file)")
        case "report":
            guard Self.completeHTML(in: &words, with: file) else {
                throw ValidationError("expected 'report --html -o FILE'")
            }
        default: path = file == "-" ? nil : file
        }
    }

    /// Opens the file as standard output.
    /// - Parameter input: the store or backup that the command reads.
    func redirect(sparing input: String?) throws {
        guard let path else { return }
        if let resolved = FileSystem.resolved(path), resolved == input.flatMap(FileSystem.resolved) {
            throw ValidationError("-o would overwrite the input \(path); choose another file")
        }
        let file = try OpenFile(overwriting: path, mode: 0o644)
        guard dup2(file.raw, STDOUT_FILENO) >= 0 else { throw SystemError("write", path, .last) }
        try file.close()
    }

    private static func take(from words: inout [String]) throws -> String? {
        guard let index = words.lastIndex(where: { names.contains(OptionWord($0).spelling) })
        else { return nil }
        let word = words.remove(at: index)
        if let file = OptionWord(word).attachedValue { return file }
        guard hasValue(words, at: index) else { throw ValidationError("\(word) requires a file") }
        return words.remove(at: index)
    }

    /// Gives the file to an `--html` without a value. Returns whether there was one.
    @discardableResult
    private static func completeHTML(in words: inout [String], with file: String) -> Bool {
        guard let index = words.firstIndex(of: "--html"), !hasValue(words, at: index + 1) else {
            return false
        }
        words[index] = "--html=\(file)"
        return true
    }

    private static func hasValue(_ words: [String], at index: Int) -> Bool {
        index < words.count && (words[index] == "-" || !words[index].hasPrefix("-"))
    }
}
