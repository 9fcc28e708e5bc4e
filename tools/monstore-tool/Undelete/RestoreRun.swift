import CephEncoding
import CephTypes
import FoundationEssentials
import Glibc
import MonitorStore
import StoreAnalysis

/// Where the files of printed commands go: those that they read, and those that they write.
struct RestoreFiles {
    /// Files that the commands read are written there; those that they write always go to the present folder.
    var folder = FileManager.default.currentDirectoryPath

    func text(of things: [LostThing]) throws -> String {
        try things.map { thing in
            "# \(thing.description)\n"
                + (try thing.script.text(
                    freePath: { Self.freePath($0, in: FileManager.default.currentDirectoryPath) },
                    write: { file in
                        let path = Self.freePath(file.name, in: folder)
                        var output = try Output(path: path)
                        try output.write(file.bytes.readableBytesView)
                        try output.finish()
                        return path
                    }))
        }.joined(separator: "\n")
    }

    private static func freePath(_ name: String, in folder: String) -> String {
        let plain = name.map { $0.isASCII && ($0.isLetter || $0.isNumber || ".-_".contains($0)) ? $0 : "_" }
        return StoreExchange.freeName("\(folder)/\(String(plain))")
    }
}

/// Runs printed commands.
struct RestoreRun {
    private let things: [LostThing]
    private let scratch: ScratchFolder

    init(_ things: [LostThing], _ scratch: ScratchFolder) { (self.things, self.scratch) = (things, scratch) }

    /// - Parameter fsid: the cluster that the commands were made for.
    func run(on fsid: CephUUID?, asking: Bool) throws {
        let folder = try scratch.newPath()
        guard mkdir(folder, 0o700) == 0 else { throw ToolError.file(folder) }
        let text = try RestoreFiles(folder: folder).text(of: things)
        var output = Output()
        try output.write(text)
        try output.finish()
        guard things.contains(where: \.script.hasCommands) else {
            throw ToolError(status: 1, description: "no command can restore it")
        }
        guard !asking || isatty(0) == 1 else {
            throw ToolError(status: 1, description: "nothing done: no terminal to confirm on; pass --yes")
        }
        try Self.verifyCluster(is: fsid, in: folder)
        if asking {
            guard try Terminal.confirms("Run these commands?") else {
                throw ToolError(status: 1, description: "nothing done")
            }
        }
        let script = "\(folder)/commands"
        var file = try Output(path: script)
        try file.write(text)
        try file.finish()
        let status = try ChildProcess.run(["/bin/sh", "-e", script])
        guard status == 0 else {
            throw ToolError(
                status: 1,
                description: "a command failed with status \(status); the remaining commands were not run"
            )
        }
    }

    /// `ceph` connects to whichever cluster its configuration names, which need not be the store's.
    private static func verifyCluster(is fsid: CephUUID?, in folder: String) throws {
        guard let fsid else {
            throw ToolError(
                status: 1,
                description: "nothing done: the store has no readable fsid to compare with the cluster's")
        }
        let path = "\(folder)/fsid"
        let status = try ChildProcess.run(["ceph", "fsid"], input: "/dev/null", outputFile: path)
        guard status == 0, let output = FileManager.default.contents(atPath: path) else {
            let cause = status == 127 ? "'ceph' is not installed" : "'ceph fsid' failed with status \(status)"
            throw ToolError(status: 1, description: "nothing done: cannot identify the cluster: \(cause)")
        }
        let found = String(decoding: output, as: UTF8.self)
        guard found.contains("\(fsid)") else {
            throw ToolError(
                status: 1,
                description:
                    "nothing done: 'ceph' connects to cluster \(found.filter { !$0.isWhitespace }), but the store "
                    + "belongs to \(fsid); select that cluster with CEPH_CONF or CEPH_ARGS")
        }
    }
}
