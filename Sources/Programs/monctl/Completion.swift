import ArgumentParser
import CephCommands
import SystemSupport

/// `monctl completion`
struct Completion: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "completion", abstract: "Prints a shell completion script.",
        usage: "monctl completion bash|zsh|fish",
        discussion: """
            Completes subcommands, options, monitor commands and their choices. Needs no cluster.

            \(ShellCompletion.instructions(for: "monctl"))
            """)

    @Argument(help: "bash, zsh or fish") var shell: String

    func run() throws {
        guard let known = ShellCompletion(rawValue: shell) else {
            throw ValidationError("unknown shell '\(shell)': expected bash, zsh or fish")
        }
        Terminal.print(known.script(for: "monctl"), terminator: "")
    }
}
