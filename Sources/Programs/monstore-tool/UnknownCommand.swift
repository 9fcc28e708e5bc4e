import ArgumentParser
import ByteText
import CephCluster
import CephCommands
import CephCommon
import CephEncoding
import SystemSupport
import ToolAdvice

/// The error for a command line without a known command, with a pointer to the command that does the job.
enum UnknownCommand {
    /// Words that users try for a job that a command of another name does.
    private static let jobs: [(words: Set<String>, advice: Advice)] = [
        (["verify", "validate", "fsck", "scrub"], "to look for corruption, run '\(ToolCommand.check)'"),
        (["fix"], "to write a fixed copy of a store, run '\(ToolCommand.repair)'"),
        (["info"], "for an overview of a store, run '\(ToolCommand.summary)'"),
        (["backup"], "for a running cluster, use '\(ToolCommand.backup)'; to copy a store, 'store-copy'"),
        (
            ["restore"],
            "to restore the monitors from a backup, run '\(ToolCommand.recoverFrom)'; to restore one deleted "
                + "object, use 'undelete'"
        ),
    ]

    /// - Parameter words: `PATH COMMAND …`. The path may have been left out.
    static func error(for words: [String]) -> ValidationError {
        let first = words.first ?? ""
        if !FileSystem.exists(first), let advice = advice(for: words, path: nil) {
            return ValidationError("unrecognized command '\(first)'; \(advice)")
        }
        guard words.count > 1 else { return ValidationError("no command given for \(first)") }
        let advice =
            advice(for: Array(words.dropFirst()), path: first)
            ?? MonstoreTool.commandNames.suggestion(for: words[1])
        return ValidationError("unrecognized command '\(words[1])'" + (advice.map { "; \($0)" } ?? ""))
    }

    private static func advice(for words: [String], path: String?) -> String? {
        let first = words.first ?? ""
        if let job = jobs.first(where: { $0.words.contains(first) }) {
            return job.advice.text(for: path)
        }
        let commands = CommandLineMatcher(CommandTable.all[.newest])
        guard commands.hasFamily(first) else { return nil }
        let line = words.map(Escape.shellWord).joined(separator: " ")
        if let prefix = (try? commands.match(words))?.prefix, commands.mayWrite(prefix) {
            return "to see what this 'ceph' command would do, run: \(ToolCommand.plan.on(path)) \(line)"
        }
        return "to run a 'ceph' command against the store: \(ToolCommand.ask.on(path)) \(line)"
    }
}
