import ArgumentParser
import ByteText
import CephCluster
import CephCommands
import SystemSupport

/// The error for a command line without a known command, with a pointer to the command that does the job.
enum UnknownCommand {
    /// Words that users try for a job that a command of another name does.
    private static let jobs: [(words: Set<String>, advice: String)] = [
        (["verify", "validate", "fsck", "scrub"], "to look for corruption, run 'monstore-tool PATH check'"),
        (["fix"], "to write a fixed copy of a store, run 'monstore-tool PATH repair'"),
        (["info"], "for an overview of a store, run 'monstore-tool PATH summary'"),
        (["backup"], "for a running cluster, use 'monctl backup'; to copy a store, 'store-copy'"),
        (
            ["restore"],
            "to restore the monitors from a backup, run 'monstore-tool recover BACKUP'; to restore one deleted "
                + "object, use 'undelete'"
        ),
    ]

    /// - Parameter words: `PATH COMMAND …`. The path may have been left out.
    static func error(for words: [String]) -> ValidationError {
        let first = words.first ?? ""
        if !FileSystem.exists(first), let advice = advice(for: words, path: "PATH") {
            return ValidationError("unrecognized command '\(first)'; \(advice)")
        }
        guard words.count > 1 else { return ValidationError("no command given for \(first)") }
        let advice =
            advice(for: Array(words.dropFirst()), path: Escape.shellWord(first))
            ?? MonstoreTool.commandNames.suggestion(for: words[1])
        return ValidationError("unrecognized command '\(words[1])'" + (advice.map { "; \($0)" } ?? ""))
    }

    private static func advice(for words: [String], path: String) -> String? {
        let first = words.first ?? ""
        if let job = jobs.first(where: { $0.words.contains(first) }) {
            return job.advice.replacing("PATH", with: path)
        }
        let commands = CommandLineMatcher(CommandTable.all[.newest])
        guard commands.hasFamily(first) else { return nil }
        let line = words.map(Escape.shellWord).joined(separator: " ")
        if let prefix = (try? commands.match(words))?.prefix, commands.mayWrite(prefix) {
            return "to see what this 'ceph' command would do, run: monstore-tool \(path) plan \(line)"
        }
        return "to run a 'ceph' command against the store: monstore-tool \(path) ask \(line)"
    }
}
