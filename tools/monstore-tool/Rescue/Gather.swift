import ArgumentParser
import FoundationEssentials
import Glibc
import MonitorStore

/// `gather`
struct Gather: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Packs what a recovery needs from this host into one file, for 'recover' on another host.",
        usage: "monstore-tool gather FILE",
        discussion: """
            FILE is a tar file with the monitor stores, the OSDs' maps, keyrings, backups and archives. It contains the \
            cluster's keys. Monitors and OSDs must be stopped.
            """)

    @Argument(help: "the new file; - for standard output") var file: String
    @Option(
        help: ArgumentHelp(
            "this host's root directory, if it was booted from another disk", valueName: "dir"))
    var root = "/"

    func run() throws {
        let found = HostSearch(root: root)
        guard !found.isEmpty else {
            throw ToolError(
                status: 66, description: "no monitor's store, OSD, keyring or backup is on this host")
        }
        try refuseRunning(found)
        let scratch = ScratchFolder.temporary()
        defer { withExtendedLifetime(scratch) {} }
        let maps = try collectMaps(of: found.osds, in: scratch.newPath())
        try pack(found, maps)
    }

    private func refuseRunning(_ found: HostSearch) throws {
        for path in found.stores {
            guard let directory = try? MonitorDirectory(path: path),
                let holder = try StoreHolder.find(of: directory.database)
            else { continue }
            throw ToolError(status: 75, description: "\(path) is open in \(holder); stop it first")
        }
        try found.refuseRunningOSDs(
            Deployment(dataFolder: found.monitors.first ?? found.osds.first?.path ?? ""))
    }

    /// - Returns: a folder with a store for each cluster that has OSDs here.
    private func collectMaps(of osds: [OSDFolder], in folder: String) throws -> String? {
        var hasMaps = false
        for (cluster, osds) in Dictionary(grouping: osds, by: { $0.cluster ?? "maps" }) {
            let store = "\(folder)/\(HostSearch.collectedMaps)/\(cluster)"
            do {
                for note in try CollectedMaps(of: osds, in: store).notes { Terminal.note(note) }
                hasMaps = true
            } catch let error as ToolError {
                // The stores count all the same. 'recover' says whose maps it lacks.
                Terminal.note(error.description)
                try FileManager.default.removeItem(atPath: store)
            }
        }
        return hasMaps ? folder : nil
    }

    private func pack(_ found: HostSearch, _ maps: String?) throws {
        let top = root.hasSuffix("/") ? root : root + "/"
        let paths = Set(found.stores + found.keyrings + found.osds.flatMap(\.keyrings)).sorted().map {
            $0.hasPrefix(top) ? String($0.dropFirst(top.count)) : $0
        }
        // A damaged disk gives what it can.
        var words = ["tar", "--create", "--dereference", "--ignore-failed-read", "--file", "-"]
        if let maps { words += ["--directory", maps, HostSearch.collectedMaps] }
        if !paths.isEmpty { words += ["--directory", top] + paths }
        if file == "-" {
            guard isatty(1) == 0 else {
                throw ToolError(status: 64, description: "the file is not for a terminal: > FILE")
            }
            return try check(ChildProcess.run(words, output: 1))
        }
        let status = try ChildProcess.run(words, input: "/dev/null", outputFile: file)
        do {
            try check(status)
        } catch {
            unlink(file)
            throw error
        }
        print("\(file) has what this host knows. On the new monitor's host: monstore-tool recover \(file)")
    }

    private func check(_ status: Int32) throws {
        // 1: a file was not as it should be, and tar has said so.
        guard status > 1 else { return }
        throw ToolError(
            status: 74, description: status == 127 ? "tar is not installed" : "tar could not write all of it")
    }
}
