import ByteText
import CephEncoding
import NIOCore

/// The commands that restore an item, for pasting into a shell.
package struct RestoreScript: Hashable, Sendable {
    /// Binary input, which must be passed in a file.
    package struct File: Hashable, Sendable {
        /// The preferred file name.
        package let name: String
        package let bytes: ByteBuffer
    }

    enum Input: Hashable, Sendable {
        /// Lines, in a here-document.
        case document(String)
        /// Exactly these bytes.
        case bytes(File)
    }

    enum Step: Hashable, Sendable {
        case remark(String)
        /// The words after `ceph`.
        case ceph([String], Input?)
        /// Saves the current state in a file of that name.
        case save([String], as: String)
    }

    private(set) var steps: [Step] = []

    init() {}

    /// A comment for people.
    mutating func remark(_ text: String) { steps.append(.remark(text)) }
    mutating func ceph(_ words: String..., input: Input? = nil) { ceph(words, input: input) }

    mutating func ceph(_ words: [String], input: Input? = nil) {
        // The names of pools are the only words in which `ceph` takes more than ASCII.
        guard words.starts(with: ["osd", "pool"]) || words.allSatisfy({ $0.utf8.allSatisfy { $0 < 0x80 } })
        else {
            return remark("The 'ceph' program refuses the characters in this: \(Self.command(words))")
        }
        guard !words.contains(where: { $0.utf8.contains(0) }) else {
            return remark("No command line can hold the zero byte in this: \(words.joined(separator: " "))")
        }
        steps.append(.ceph(words, input))
    }
    mutating func save(_ words: String..., as name: String) { steps.append(.save(words, as: name)) }
    mutating func append(_ other: RestoreScript) { steps += other.steps }

    /// Whether it changes anything, and is not only comments.
    package var hasCommands: Bool {
        steps.contains { if case .remark = $0 { false } else { true } }
    }

    /// The commands that change the cluster: the words after `ceph`, and the input data.
    package var commands: [(words: [String], input: ByteBuffer)] {
        steps.compactMap { step in
            switch step {
            case .remark, .save: nil
            case .ceph(let words, nil): (words, ByteBuffer())
            case .ceph(let words, .document(let text)?): (words, ByteBuffer(bytes: text.cephBytes))
            case .ceph(let words, .bytes(let file)?): (words, file.bytes)
            }
        }
    }

    /// The text for a shell.
    /// - Parameters:
    ///   - freePath: makes a path for a file that one of the commands writes.
    ///   - write: writes a file that the commands read, and returns its path.
    package func text(
        freePath: (String) -> String, write: (File) throws -> String
    ) rethrows -> String {
        var text = ""
        for step in steps {
            switch step {
            case .remark(let remark): text += Self.comment(remark)
            case .save(let words, let name):
                text += "\(Self.command(words)) -o \(Escape.shellWord(freePath(name)))\n"
            case .ceph(let words, nil): text += "\(Self.command(words))\n"
            case .ceph(let words, .document(let document)?) where !Escape.isPasteable(document):
                let file = File(name: "input", bytes: ByteBuffer(cephText: document))
                text += "\(Self.command(words, input: try write(file)))\n"
            case .ceph(let words, .document(let document)?):
                text += "\(Self.command(words, input: "-")) <<'\(Self.end(of: document))'\n\(document)"
                text += "\(Self.end(of: document))\n"
            case .ceph(let words, .bytes(let file)?):
                if let value = Self.pasteable(file.bytes) {
                    // Input on stdin appears neither in the audit log nor in the process list.
                    text += "printf %s \(Escape.shellWord(value)) | \(Self.command(words, input: "-"))\n"
                } else {
                    text += "\(Self.command(words, input: try write(file)))\n"
                }
            }
        }
        return text
    }

    package static func command(_ words: [String], input: String? = nil) -> String {
        let options = input.map { ["-i", $0] } ?? []
        func line(_ words: [String]) -> String { words.map(Escape.shellWord).joined(separator: " ") }
        guard words.contains(where: { $0.hasPrefix("-") && !$0.hasPrefix("--") && Double($0) == nil }) else {
            return line(["ceph"] + words + options)
        }
        // After `--`, `ceph` no longer takes a name such as `-f` for one of its own options. It would append CEPH_ARGS there
        // too, and so connect to another cluster.
        return "CEPH_ARGS= ceph ${CEPH_ARGS-} " + line(options + ["--"] + words)
    }

    private static func comment(_ text: String) -> String {
        text.byteLines.map { "# \($0.onOneLine)\n" }.joined()
    }

    /// A here-document delimiter that does not occur as a line of the text.
    private static func end(of document: String) -> String {
        let lines = Set(document.byteLines)
        var word = "END"
        while lines.contains(word) { word += "_" }
        return word
    }

    /// A short text without terminal control characters.
    private static func pasteable(_ bytes: ByteBuffer) -> String? {
        bytes.readableBytes <= 4000 && Escape.isPasteable(bytes.cephText) ? bytes.cephText : nil
    }
}
