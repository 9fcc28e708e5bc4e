import ArgumentParser
import CephCommands

/// `completion bash|zsh|fish`
struct Completion: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "completion", abstract: "Prints a shell completion script.",
        discussion: ShellCompletion.instructions(for: "monstore-tool"))

    @Argument(help: "bash, zsh or fish") var shell: String

    func run() throws {
        guard let known = ShellCompletion(rawValue: shell) else {
            throw ValidationError("unknown shell '\(shell)': expected bash, zsh or fish")
        }
        var output = Output()
        try output.write(known.script(for: "monstore-tool"))
        try output.finish()
    }
}

/// `complete WORDS…`: the hidden command that the completion scripts call.
struct Complete: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "complete", abstract: "Prints the completions of the last word.", shouldDisplay: false)

    @Argument(parsing: .captureForPassthrough) var words: [String] = []

    func run() throws {
        var output = Output()
        for word in CompletionWords(words).candidates { try output.line(word) }
        try output.finish()
    }
}
