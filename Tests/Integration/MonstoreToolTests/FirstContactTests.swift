import Foundation
import TestSupport
import Testing

/// The guesses of a new user, shell completion, and the man pages.
@Suite struct FirstContactTests {
    private static let monctl = Program.built("monctl")

    @Test(arguments: [
        ("status", "ask status"), ("osd tree", "ask osd tree"), ("osd out 3", "plan osd out 3"),
        ("verify", "check'"), ("restore", "monstore-tool recover BACKUP"),
    ])
    func `A guessed command gets a pointer to the one that does the job`(typed: String, pointer: String)
        throws
    {
        for path in [[SmallStore.path], []] {
            let result = try Program.run(Tool.path, path + typed.components(separatedBy: " "))
            #expect(result.status == 64)
            #expect(result.errorText.contains(pointer), "\(result.errorText)")
        }
    }

    @Test(arguments: [
        ("do", ["doctor"]), ("osd dum", ["dump"]), ("-f json osd pool cr", ["create"]),
        ("osd set noo", ["noout"]), ("osd pool set rbd min_s", ["min_size"]), ("plan osd ou", ["out"]),
        ("status -f json-", ["json-pretty"]), ("backup --metr", ["--metrics-file"]),
        ("osd purge 3 --y", ["--yes-i-really-mean-it"]), ("status --keyring ", []),
    ])
    func `monctl completes its commands, those of the monitors, and options`(typed: String, words: [String])
        throws
    {
        let script = """
            source <(monctl completion bash)
            COMP_WORDS=(monctl "$@") COMP_CWORD=$#
            _monctl 2> /dev/null
            echo -n "${COMPREPLY[*]}"
            """
        let programs = URL(fileURLWithPath: Self.monctl).deletingLastPathComponent().path
        let result = try Program.run(
            "bash", ["-c", script, "bash"] + typed.components(separatedBy: " "),
            environment: ["PATH": "\(programs):/usr/bin:/bin"])
        #expect(result.text == words.joined(separator: " "))
        #expect(result.errorText == "")
    }

    @Test(arguments: [
        ("monctl", "backup", "metrics"), ("monctl", "follow", "webhook"),
        ("monstore-tool", "dump-paxos", "operations"), ("monstore-tool", "repair", "into"),
    ])
    func `A man page has the options of the subcommands`(program: String, command: String, option: String)
        throws
    {
        let page = try Program.run(
            "\(Repository.root.path)/tools/lib/subcommand-pages", [Program.built(program)])
        let sections = page.text.components(separatedBy: ".SS ")
        let section = try #require(sections.first { $0.hasPrefix("\"\(program) \(command)\"") })
        #expect(section.contains("\\-\\-\(option)"))
    }
}
