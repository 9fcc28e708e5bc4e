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
    public static let all = PerRelease { release in
        tables.flatMap {
            parse($0, at: release)
        }
    }

    /// The commands that every manager has. They are used until a manager reports its own list.
    public static let ofManagers = PerRelease { release in parse(managers, at: release) }

    private static let tables = [
        managers, cluster, fileSystems, monitorMap, placement, osds, settings, tellCommands,
    ]

    /// The words of each command's `plan:` line, by prefix.
    package static let planChecks: [String: [String]] = {
        var (checks, prefix) = ([String: [String]](), "")
        for line in tables.flatMap({ $0.utf8.split(separator: UInt8(ascii: "\n")) }).map(Substring.init) {
            let words = line.utf8.split(separator: UInt8(ascii: " ")).map(Substring.init)
            if line.hasPrefix(" plan:") {
                checks[prefix] = words.dropFirst().map(String.init)
            } else if !line.hasPrefix(" ") {
                prefix = words.drop { $0.first?.isLetter != true }.prefix { !$0.contains(":") }.joined(
                    separator: " ")
            }
        }
        return checks
    }()

    private static func parse(_ text: String, at release: CephRelease) -> [CommandDescription] {
        var text = text
        return text.withUTF8 { CommandTableParser(release: release).commands(in: $0[...]) }
    }
}
