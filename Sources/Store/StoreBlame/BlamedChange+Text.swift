import CephCommon
import CephEncoding
import StoreContents
import StoreHistory

extension BlamedChange {
    private func shown(_ value: String?) -> String {
        guard let value else { return "none" }
        return value.isEmpty ? "''" : SecretText.shown(value, ofOption: part)
    }

    /// `size 3 → 2`
    package var title: String {
        let text =
            verdict == nil || !isOldKnown ? "\(part) \(shown(new))" : "\(part) \(shown(old)) → \(shown(new))"
        return ((section.map { "\($0) " } ?? "") + text).onOneLine
    }

    /// The time and version of the change, such as `~2026-12-24T08:16:49, osdmap 12, paxos 25`.
    package var timeAndVersion: String {
        let text = time.map { (isTimeEstimated ? "~" : "") + $0.toTheSecond } ?? "at an unknown time"
        return "\(text), \(service) \(version)" + (paxosVersion.map { ", paxos \($0)" } ?? "")
    }

    /// The commands that may have made the change, one per line.
    package var culprits: [String] {
        switch verdict {
        case nil: ["not changed since the oldest version that is kept"]
        case .command(let command): [command.line]
        case .oneOf(let commands):
            commands.count == 1
                ? ["probably \(commands[0].line)"] : ["one of these:"] + commands.map { "  \($0.line)" }
        case .nobody(let near):
            [
                "no command matches"
                    + (near.isEmpty
                        ? ", and none finished near that time" : ". Commands that finished near that time:")
            ]
                + near.map { "  \($0.line)" }
        case .notInLog: ["the audit log does not cover that time"]
        }
    }
}

extension BlamedChange: CephDumpable {
    package func dump(to formatter: inout CephFormatter) {
        formatter.string("part", part)
        if let section { formatter.string("section", section) }
        if isOldKnown { dump("old", old, to: &formatter) }
        dump("new", new, to: &formatter)
        formatter.string("service", service)
        formatter.int("version", version)
        if let paxosVersion {
            formatter.int("paxos_version", paxosVersion)
        } else {
            formatter.null("paxos_version")
        }
        if let time { formatter.stream("time", time) } else { formatter.null("time") }
        formatter.bool("estimated", isTimeEstimated)
        let (word, commands): (String, [LoggedCommand]) =
            switch verdict {
            case nil: ("not changed", [])
            case .command(let command): ("certain", [command])
            case .oneOf(let commands): (commands.count == 1 ? "probable" : "one of these", commands)
            case .nobody(let near): ("unknown", near)
            case .notInLog: ("log gone", [])
            }
        formatter.string("verdict", word)
        formatter.dump("commands", each: "command", commands)
    }

    private func dump(_ name: String, _ value: String?, to formatter: inout CephFormatter) {
        if let value {
            formatter.string(name, SecretText.shown(value, ofOption: part))
        } else {
            formatter.null(name)
        }
    }
}
