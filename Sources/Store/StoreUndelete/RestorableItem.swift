import ByteText
import CephCommon
import CephEncoding

/// Something that was removed from a cluster or changed.
package struct RestorableItem: Hashable, Sendable {
    /// The first argument of `undelete`.
    package enum Kind: String, Sendable, CaseIterable {
        case auth, config
        case configKey = "config-key"
        case crush, rule, profile, pool, fs, osd, flag, ratio, upmap, module, mute
    }

    package let kind: Kind
    /// The words after the kind: `client.nova`; `osd.1`, `debug_ms`.
    package let name: [String]
    /// Whether the item was changed or replaced, rather than removed.
    package let isChanged: Bool
    /// A one-line description of the old state, without secrets.
    package let summary: String
    /// The commands that restore the item. They may contain secrets.
    package let script: RestoreScript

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
    package var words: [String] { [kind.rawValue] + name }

    /// The words as a command line takes them.
    package var title: String { words.map(Escape.shellWord).joined(separator: " ").onOneLine }

    /// Whether it has this name, or belongs to an item that has it: all options of `config osd.1`.
    func isNamed(_ words: [String]) -> Bool { self.words.starts(with: words) }
}

extension RestorableItem: CustomStringConvertible {
    /// `config osd.1 debug_ms  changed  was 1/5`
    package var description: String {
        "\(title)  \(isChanged ? "changed" : "gone")  \(summary)"
    }
}

extension RestorableItem: CephDumpable {
    package func dump(to formatter: inout CephFormatter) {
        formatter.string("kind", kind.rawValue)
        formatter.strings("name", each: "word", name)
        formatter.string("state", isChanged ? "changed" : "gone")
        formatter.string("was", summary)
    }
}
