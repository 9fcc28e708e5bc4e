import CephCommon
import CephEncoding

/// The commands of Ceph's monitors and managers, release by release, in the order of
/// `get_command_descriptions`.
///
/// The tables in this directory are text, which is compact and loads quickly. An unindented line declares a
/// command, and the next line gives its module, the permissions it needs, and its help:
///
///     [+RELEASE] [-RELEASE] [!FLAG]… WORDS [PARAMETER]…
///      MODULE PERMISSIONS HELP
///      [plan: CHECK…]
///
/// `+reef` marks something that exists since release 18, and `-reef` something that was removed by then. A
/// mark can apply to a command, a parameter or a choice (`+reef:eio`). A parameter is `NAME:TYPE`, with `*`
/// for a list and `?` if it is optional, and then further attributes of Ceph's grammar:
/// `pg_num:Int?,range=0`.
///
/// A command that writes also names the checks by which `plan` assesses it, or `harmless`, or `none` if its effects are not
/// judged (docs/operating/plan.md).
///
/// Everything but that line and the help must equal Ceph's. The help is written for this project and must not be empty,
/// because `ceph -h` omits commands without help.
public enum CommandTable {
    /// All commands of a release, starting with the manager's.
    public static let all = PerRelease { level in
        tables.flatMap {
            parse($0, at: level)
        }
    }

    /// The commands that every manager has. They are used until a manager reports its own list.
    public static let ofManagers = PerRelease { level in parse(managers, at: level) }

    private static let tables = [
        managers, cluster, fileSystems, monitorMap, placement, osds, settings, tellCommands,
    ]

    /// The words of each command's `plan:` line, by prefix.
    package static let planChecks: [String: [String]] = {
        var (checks, prefix) = ([String: [String]](), "")
        for line in tables.flatMap({ $0[...].splitBytes(at: "\n") }) {
            let words = line.splitBytes(at: " ")
            if line.hasPrefix(" plan:") {
                checks[prefix] = words.dropFirst().map(String.init)
            } else if !line.hasPrefix(" ") {
                prefix = words.drop { $0.first?.isLetter != true }.prefix { !$0.contains(":") }.joined(
                    separator: " ")
            }
        }
        return checks
    }()

    private static func parse(_ text: String, at level: CephRelease) -> [CommandDescription] {
        var commands: [CommandDescription] = []
        var exists = false
        for line in text[...].splitBytes(at: "\n") {
            if !line.hasPrefix(" ") {
                let declared = declaration(line, at: level)
                exists = declared != nil
                if let declared { commands.append(declared) }
            } else if exists, !line.hasPrefix(" plan:") {
                describe(&commands[commands.endIndex - 1], line.dropFirst())
            }
        }
        return commands
    }

    /// - Returns: nil if the release does not have the command.
    private static func declaration(_ line: Substring, at level: CephRelease) -> CommandDescription? {
        var flags: CommandDescription.Flags = []
        var signature = ""
        for var word in line.splitBytes(at: " ") {
            if word.hasPrefix("!") {
                flags.formUnion(Self.flags[String(word.dropFirst())] ?? [])
                continue
            }
            let exists = word.takeReleases(at: level)
            guard !word.isEmpty else {
                if exists { continue }
                return nil
            }
            guard exists else { continue }
            if !signature.isEmpty { signature += " " }
            signature += word.utf8.contains(UInt8(ascii: ":")) ? parameter(word, at: level) : String(word)
        }
        return CommandDescription(
            signature: signature, help: "", module: "", requiredPermissions: "", flags: flags)
    }

    private static func describe(_ command: inout CommandDescription, _ line: Substring) {
        let words = line.utf8.split(
            separator: UInt8(ascii: " "), maxSplits: 2, omittingEmptySubsequences: false)
        command.module = String(Substring(words[0]))
        command.requiredPermissions = String(Substring(words[1]))
        command.help = String(Substring(words[2]))
    }

    /// A parameter in Ceph's grammar: `name=pg_num,type=CephInt,req=false,range=0`.
    private static func parameter(_ word: Substring, at level: CephRelease) -> String {
        let name = word.prefix(before: ":")
        let rest = word[name.endIndex...].dropFirst()
        var type = rest.prefix(before: ",")
        let attributes = rest[type.endIndex...]
        var marks = ""
        if type.hasSuffix("?") {
            marks = ",req=false"
            type.removeLast()
        }
        if type.hasSuffix("*") {
            marks = ",n=N" + marks
            type.removeLast()
        }
        let text = "name=\(name),type=Ceph\(type)"
        let choices = ",strings="
        guard attributes.hasPrefix(choices) else { return text + marks + attributes }
        let words = attributes.dropFirst(choices.count).splitBytes(at: "|").compactMap { word in
            var word = word
            return word.takeReleases(at: level) ? word : nil
        }
        return text + choices + words.joined(separator: "|") + marks
    }

    private static let flags: [String: CommandDescription.Flags] = [
        "noforward": .noForward, "obsolete": .obsolete, "deprecated": .deprecated, "manager": .manager,
        "hidden": .hidden,
    ]
}

// Every start of a program parses the tables. Searching bytes avoids the cost of finding character boundaries.
extension Substring {
    fileprivate func splitBytes(at separator: Unicode.Scalar) -> [Substring] {
        let byte = UInt8(ascii: separator)
        return utf8.split { $0 == byte }.map(Substring.init)
    }

    fileprivate func prefix(before separator: Unicode.Scalar) -> Substring {
        let byte = UInt8(ascii: separator)
        return Substring(utf8.prefix { $0 != byte })
    }
}
