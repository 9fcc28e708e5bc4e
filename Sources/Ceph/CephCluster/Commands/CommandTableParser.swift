import CephCommon
import CephEncoding

/// Parses the text of ``CommandTable`` for one release. It works on bytes, because every offline query parses the whole table.
struct CommandTableParser {
    typealias Text = Slice<UnsafeBufferPointer<UInt8>>

    let release: CephRelease

    func commands(in table: Text) -> [CommandDescription] {
        var commands: [CommandDescription] = []
        var exists = false
        var rest = table
        while !rest.isEmpty {
            var line = rest.take(upTo: "\n")
            if line.isEmpty || line.starts(with: " plan:".utf8) { continue }
            if !line.take(" ") {
                let declared = declaration(line)
                exists = declared != nil
                if let declared { commands.append(declared) }
            } else if exists {
                describe(&commands[commands.endIndex - 1], line)
            }
        }
        return commands
    }

    /// - Returns: nil if the release does not have the command.
    private func declaration(_ line: Text) -> CommandDescription? {
        var flags: CommandDescription.Flags = []
        var signature: [UInt8] = []
        signature.reserveCapacity(4 * line.count)
        var rest = line
        while !rest.isEmpty {
            var word = rest.take(upTo: " ")
            if word.take("!") {
                flags.formUnion(Self.flags[word.string] ?? [])
                continue
            }
            let exists = takeReleases(&word)
            if word.isEmpty, !exists { return nil }
            guard exists, !word.isEmpty else { continue }
            if !signature.isEmpty { signature += " ".utf8 }
            if word.contains(UInt8(ascii: ":")) {
                appendParameter(word, to: &signature)
            } else {
                signature += word
            }
        }
        return CommandDescription(
            signature: String(decoding: signature, as: UTF8.self), help: "", module: "",
            requiredPermissions: "",
            flags: flags)
    }

    private func describe(_ command: inout CommandDescription, _ line: Text) {
        var rest = line
        command.module = rest.take(upTo: " ").string
        command.requiredPermissions = rest.take(upTo: " ").string
        command.help = rest.string
    }

    /// Appends a parameter in Ceph's grammar: `name=pg_num,type=CephInt,req=false,range=0`.
    private func appendParameter(_ word: Text, to signature: inout [UInt8]) {
        var attributes = word
        let name = attributes.take(upTo: ":")
        var type = attributes.take(upTo: ",")
        let isOptional = type.takeLast("?")
        let isList = type.takeLast("*")
        signature += "name=".utf8
        signature += name
        signature += ",type=Ceph".utf8
        signature += type
        if attributes.starts(with: "strings=".utf8) { takeChoices(&attributes, to: &signature) }
        if isList { signature += ",n=N".utf8 }
        if isOptional { signature += ",req=false".utf8 }
        guard !attributes.isEmpty else { return }
        signature += ",".utf8
        signature += attributes
    }

    /// Moves the choices that the release has to the signature.
    private func takeChoices(_ attributes: inout Text, to signature: inout [UInt8]) {
        _ = attributes.take(upTo: "=")
        signature += ",strings=".utf8
        let start = signature.count
        while !attributes.isEmpty {
            var choice = attributes.take(upTo: "|")
            guard !choice.isEmpty, takeReleases(&choice) else { continue }
            if signature.count > start { signature += "|".utf8 }
            signature += choice
        }
    }

    /// Removes the release marks from the start of a word.
    /// - Returns: whether the word exists in the release.
    private func takeReleases(_ word: inout Text) -> Bool {
        guard word.first == UInt8(ascii: "+") || word.first == UInt8(ascii: "-") else { return true }
        var rest = word.string[...]
        let exists = rest.takeReleases(at: release)
        word = word.suffix(rest.utf8.count)
        return exists
    }

    private static let flags: [String: CommandDescription.Flags] = [
        "noforward": .noForward, "obsolete": .obsolete, "deprecated": .deprecated, "manager": .manager,
        "hidden": .hidden,
    ]
}

extension CommandTableParser.Text {
    fileprivate var string: String { String(decoding: UnsafeBufferPointer(rebasing: self), as: UTF8.self) }

    /// Removes the text up to and including a separator, or all of it.
    /// - Returns: the text before the separator.
    fileprivate mutating func take(upTo separator: Unicode.Scalar) -> Self {
        let end = firstIndex(of: UInt8(ascii: separator)) ?? endIndex
        defer { self = self[end...].dropFirst() }
        return self[..<end]
    }

    /// - Returns: whether the text began with the character, which is then removed.
    fileprivate mutating func take(_ character: Unicode.Scalar) -> Bool {
        guard first == UInt8(ascii: character) else { return false }
        self = dropFirst()
        return true
    }

    /// - Returns: whether the text ended with the character, which is then removed.
    fileprivate mutating func takeLast(_ character: Unicode.Scalar) -> Bool {
        guard last == UInt8(ascii: character) else { return false }
        self = dropLast()
        return true
    }
}
