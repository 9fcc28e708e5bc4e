/// The completion script of a program, for each supported shell.
package enum ShellCompletion: String, CaseIterable, Sendable {
    case bash, zsh, fish

    /// The commands that load a program's script.
    package static func instructions(for program: String) -> String {
        """
        bash: source <(\(program) completion bash)
        zsh:  source <(\(program) completion zsh), after compinit
        fish: \(program) completion fish | source
        """
    }

    /// The long options that a help text lists.
    package static func options(inHelp help: String) -> [String] {
        help.matches(of: /(?m)^ +(?:-\w, )?(--[a-z][a-z\/-]*(?:, --[a-z-]+)*)/).flatMap { match in
            match.output.1.split { ", /".contains($0) }.map(String.init)
        }
    }

    /// Returns a script that gets candidates from `PROGRAM complete WORDS…`, and falls back to file names.
    package func script(for program: String) -> String {
        let function = "_" + program.replacing("-", with: "_")
        return switch self {
        case .bash:
            """
            \(function)() {
                mapfile -t COMPREPLY < <(\(program) complete "${COMP_WORDS[@]:1:COMP_CWORD}" 2> /dev/null)
                [[ ${#COMPREPLY[@]} -gt 0 ]] || compopt -o default
            }
            complete -F \(function) \(program)

            """
        case .zsh:
            """
            #compdef \(program)
            _\(program)() {
                local -a found
                found=("${(@f)$(\(program) complete "${(@)words[2,CURRENT]}" 2> /dev/null)}")
                if [[ -n ${found[1]} ]]; then compadd -a found; else _files; fi
            }
            # As an installed file, this script is itself the body of the function.
            if [[ ${funcstack[1]} == _\(program) ]]; then _\(program); else compdef _\(program) \(program); fi

            """
        case .fish:
            """
            function _\(function)
                set -l words (commandline -opc)
                set -l current (commandline -ct)
                \(program) complete $words[2..] "$current" 2> /dev/null
            end
            complete -c \(program) -a '(_\(function))'

            """
        }
    }
}
