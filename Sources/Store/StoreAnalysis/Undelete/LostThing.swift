import CephEncoding
import CephTypes

/// Something that a cluster had and that is gone, or is not any more what it was.
public struct LostThing: Hashable, Sendable {
    /// The first word by which people ask for it.
    public enum Kind: String, Sendable, CaseIterable {
        case auth, config
        case configKey = "config-key"
        case crush, rule, profile, pool, fs, osd, flag, ratio, upmap, module, mute
    }

    public let kind: Kind
    /// The words after the kind: `client.nova`; `osd.1`, `debug_ms`.
    public let name: [String]
    /// Whether there still is one of that name, but another.
    public let isChanged: Bool
    /// What it was, in one line without secrets.
    public let summary: String
    /// What brings it back. It may have secrets.
    public let script: RestoreScript

    init(
        _ kind: Kind, _ name: String..., isChanged: Bool = false, summary: String, script: RestoreScript
    ) {
        self.kind = kind
        self.name = name
        self.isChanged = isChanged
        self.summary = summary.onOneLine
        self.script = script
    }

    /// The words by which people ask for it: `config`, `osd.1`, `debug_ms`.
    public var words: [String] { [kind.rawValue] + name }

    /// The words as a command line takes them.
    public var title: String { words.map(ShellWord.quoted).joined(separator: " ").onOneLine }

    /// Whether it has this name, or is a part of what has it: all options of `config osd.1`.
    func isNamed(_ words: [String]) -> Bool { self.words.starts(with: words) }
}

extension LostThing: CustomStringConvertible {
    /// `config osd.1 debug_ms  changed  was 1/5`
    public var description: String {
        "\(title)  \(isChanged ? "changed" : "gone")  \(summary)"
    }
}

extension LostThing: CephDumpable {
    public func dump(to formatter: inout CephFormatter) {
        formatter.string("kind", kind.rawValue)
        formatter.strings("name", each: "word", name)
        formatter.string("state", isChanged ? "changed" : "gone")
        formatter.string("was", summary)
    }
}
