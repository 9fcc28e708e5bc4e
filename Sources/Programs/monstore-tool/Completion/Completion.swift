import ArgumentParser
import Monitor

/// `completion bash|zsh|fish`
struct Completion: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "completion", abstract: "Prints a shell completion script.",
        discussion: """
            bash: source <(monstore-tool completion bash)
            zsh:  source <(monstore-tool completion zsh), after compinit
            fish: monstore-tool completion fish | source
            """)

    enum Shell: String, ExpressibleByArgument, CaseIterable { case bash, zsh, fish }

    @Argument(help: "bash, zsh or fish") var shell: Shell

    func run() throws {
        var output = Output()
        try output.write(Self.script(for: shell))
        try output.finish()
    }

    /// Returns a script that gets candidates from `complete`, and falls back to file names.
    private static func script(for shell: Shell) -> String {
        switch shell {
        case .bash:
            """
            _monstore_tool() {
                mapfile -t COMPREPLY < <(monstore-tool complete "${COMP_WORDS[@]:1:COMP_CWORD}" 2> /dev/null)
                [[ ${#COMPREPLY[@]} -gt 0 ]] || compopt -o default
            }
            complete -F _monstore_tool monstore-tool

            """
        case .zsh:
            """
            _monstore_tool() {
                local -a found
                found=("${(@f)$(monstore-tool complete "${(@)words[2,CURRENT]}" 2> /dev/null)}")
                if [[ -n ${found[1]} ]]; then compadd -a found; else _files; fi
            }
            compdef _monstore_tool monstore-tool

            """
        case .fish:
            """
            function __monstore_tool
                set -l words (commandline -opc) (commandline -ct)
                monstore-tool complete $words[2..] 2> /dev/null
            end
            complete -c monstore-tool -a '(__monstore_tool)'

            """
        }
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
