import ArgumentParser
import CephCommands

/// The default subcommand: any monitor or manager command, written as for `ceph`.
struct CephCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "ceph-command", abstract: "Runs a monitor or manager command.", shouldDisplay: false)

    /// The commands of `ceph` that monctl lacks, each with its replacement.
    private static let unsupported = [
        "ping": "tell mon.ID mon_status", "daemonperf": "daemon NAME perf dump",
    ]

    @ParentCommand var monctl: Monctl
    @Argument(parsing: .captureForPassthrough) var words: [String] = []

    func run() async throws {
        var words = words
        if let first = words.first {
            if first == "-s" || first == "--status" { words[0] = "status" }
            if first == "-v" || first == "--version" { throw CleanExit.message(Monctl.configuration.version) }
            if Help.isFlag(first) { return try Help.show(topic: Array(words.dropFirst())) }
            if let replacement = Self.unsupported[first] {
                throw ValidationError("'\(first)' is not supported; use 'monctl \(replacement)'")
            }
        }
        try await monctl.printReplies { printer in
            guard let first = words.first else {
                throw ValidationError("missing command, as in 'monctl status'")
            }
            if words.contains(where: Help.isFlag) {
                return try Help.show(topic: words.filter { !Help.isFlag($0) })
            }
            if first.hasPrefix("-") { throw Self.unknownOption(first) }
            try await CommandRunner(monctl).run(words, printer)
        }
    }

    private static func unknownOption(_ option: String) -> ValidationError {
        let names = [
            "--conf", "--name", "--id", "--cluster", "--keyring", "--mon-host", "--format", "--in-file",
            "--out-file", "--connect-timeout", "--timeout", "--period", "--watch", "--watch-channel",
            "--allow-unencrypted", "--help", "--version",
        ]
        let suggestion = names.suggestion(for: option, quote: "").map { "; \($0)" }
        return ValidationError("unknown option \(option)\(suggestion ?? "")")
    }
}
