import ByteText
import CephCommon
import CephEncoding

/// Something that was removed from a cluster or changed.
public struct RestorableItem: Hashable, Sendable {
    /// The first argument of `undelete`.
    public enum Kind: String, Sendable, CaseIterable {
        case auth, config
        case configKey = "config-key"
        case crush, rule, profile, pool, fs, osd, flag, ratio, upmap, module, mute
    }

    public let kind: Kind
    /// The words after the kind: `client.nova`; `osd.1`, `debug_ms`.
    public let name: [String]
    /// Whether the item was changed or replaced, rather than removed.
    public let isChanged: Bool
    /// A one-line description of the old state, without secrets.
    public let summary: String
    /// The commands that restore the item. They may contain secrets.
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

    /// The arguments of `undelete` that select the item: `config`, `osd.1`, `debug_ms`.
    public var words: [String] { [kind.rawValue] + name }

    /// The words as a command line takes them.
    public var title: String { words.map(Escape.shellWord).joined(separator: " ").onOneLine }

    /// Whether it has this name, or belongs to an item that has it: all options of `config osd.1`.
    func isNamed(_ words: [String]) -> Bool { self.words.starts(with: words) }
}

extension RestorableItem: CustomStringConvertible {
    /// `config osd.1 debug_ms  changed  was 1/5`
    public var description: String {
        "\(title)  \(isChanged ? "changed" : "gone")  \(summary)"
    }
}

extension RestorableItem: CephDumpable {
    public func dump(to formatter: inout CephFormatter) {
        formatter.string("kind", kind.rawValue)
        formatter.strings("name", each: "word", name)
        formatter.string("state", isChanged ? "changed" : "gone")
        formatter.string("was", summary)
    }
}
