import CephEncoding
import ClusterPlan
import ClusterRecovery
import MonitorStore
import NIOCore
import StoreUndelete
import SystemSupport
import ToolAdvice

/// Formats restore commands, and writes the input files that they refer to.
struct RestoreFiles {
    /// The directory for the commands' input files. Their output files always go to the current directory.
    var directory = FileSystem.resolved(".") ?? "."

    func text(of restorables: [RestorableItem]) throws -> String {
        try restorables.map { restorable in
            "# \(restorable.description)\n"
                + (try restorable.script.text(
                    freePath: { Self.freePath($0, in: FileSystem.resolved(".") ?? ".") },
                    write: { file in
                        let path = Self.freePath(file.name, in: directory)
                        var output = try Output(path: path)
                        try output.write(file.bytes.readableBytesView)
                        try output.finish()
                        return path
                    }))
        }.joined(separator: "\n")
    }

    private static func freePath(_ name: String, in directory: String) -> String {
        let plain = name.map { $0.isASCII && ($0.isLetter || $0.isNumber || ".-_".contains($0)) ? $0 : "_" }
        return StoreExchange.freeName("\(directory)/\(String(plain))")
    }
}

/// Prints restore commands and runs them.
struct RestoreRun {
    private let restorables: [RestorableItem]
    private let scratch: ScratchDirectory

    init(_ restorables: [RestorableItem], _ scratch: ScratchDirectory) {
        (self.restorables, self.scratch) = (restorables, scratch)
    }

    /// - Parameters:
    ///   - fsid: the cluster that the commands were made for.
    ///   - state: that cluster's current state, on which the commands are planned first.
    ///   - options: the options of the monitor that plans them.
    func run(
        on fsid: CephUUID?, state: any KeyValueReader, options: [(name: String, value: String)], asking: Bool
    ) throws {
        let directory = try scratch.newPath()
        try FileSystem.makeDirectory(directory, mode: 0o700)
        let text = try RestoreFiles(directory: directory).text(of: restorables)
        var output = Output()
        try output.write(text)
        try output.finish()
        guard restorables.contains(where: \.script.hasCommands) else {
            throw ToolError(.refused, "nothing done: no command can restore this object")
        }
        printPlan(on: state, options: options)
        guard !asking || StandardStream.input.isTerminal else {
            throw ToolError(.refused, "nothing done: stdin is not a terminal; pass --yes to continue")
        }
        try Self.verifyCluster(is: fsid, in: directory)
        if asking {
            guard Confirmation.ask("Run these commands?") == .given else {
                throw ToolError(.refused, "nothing done: not confirmed")
            }
        }
        let script = "\(directory)/commands"
        var file = try Output(path: script)
        try file.write(text)
        try file.finish()
        let status = try ChildProcess.run(["/bin/sh", "-e", script])
        guard status == 0 else {
            throw ToolError(
                .refused, "a command failed with status \(status); the remaining commands were not run"
            )
        }
    }

    /// The report is only advice: a store that is too corrupt for a plan must not prevent a restore.
    private func printPlan(on state: any KeyValueReader, options: [(name: String, value: String)]) {
        let commands = restorables.flatMap(\.script.commands).map {
            PlannedCommand($0.words, input: $0.input)
        }
        do {
            let source = PlanSource.offline(state, options: options)
            let report = try Planner.plan(PlanRequest(commands: commands), on: source)
            Terminal.note("\nPredicted result:\n" + report.rendered(as: .text))
        } catch {
            Terminal.note("cannot predict the result: \(error)")
        }
    }

    /// `ceph` connects to whichever cluster its configuration names, which need not be the store's.
    private static func verifyCluster(is fsid: CephUUID?, in directory: String) throws {
        guard let fsid else {
            throw ToolError(
                .refused, "nothing done: the store has no readable fsid to compare with the cluster's")
        }
        let path = "\(directory)/fsid"
        let status = try ChildProcess.run(["ceph", "fsid"], input: "/dev/null", outputFile: path)
        guard status == 0, let output = FileSystem.contents(ofRegularFile: path) else {
            let cause = status == 127 ? "'ceph' is not installed" : "'ceph fsid' failed with status \(status)"
            throw ToolError(.refused, "nothing done: cannot identify the cluster: \(cause)")
        }
        let found = String(cephBytes: output)
        guard found.contains("\(fsid)") else {
            throw ToolError(
                .refused,
                "nothing done: 'ceph' connects to cluster \(found.filter { !$0.isWhitespace }), but the store "
                    + "belongs to \(fsid); select that cluster with CEPH_CONF or CEPH_ARGS")
        }
    }
}
