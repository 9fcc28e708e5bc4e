import DatabaseReader
import MonitorStore
import SystemSupport
import ToolAdvice

/// A host's recovery sources, packed as a tar file for a recovery on another host.
package struct HostBundle {
    private let root: String
    private let found: HostSearch
    private let scratch = ScratchDirectory.temporary()
    /// The directory with the maps extracted from OSDs, or nil if there are none.
    private let maps: String?

    /// Searches a host and extracts the maps of its OSDs.
    /// - Throws: ``ToolError`` if nothing is found, or if a monitor or an OSD is running.
    package init(root: String, context: RecoveryContext) throws {
        self.root = root
        found = HostSearch(root: root)
        guard !found.isEmpty else {
            throw ToolError(
                .noInput,
                "nothing to gather: found no monitor store, OSD, keyring, backup or archive under \(root); if the host's "
                    + "disk is mounted elsewhere, pass --root")
        }
        try Self.requireStoppedDaemons(found)
        maps = try Self.collectMaps(of: found.osds, in: scratch.newPath(), context)
    }

    /// Writes the bundle to a new file that only its owner can read. A failed file is removed.
    package func write(toFile path: String) throws {
        let status = try withExtendedLifetime(scratch) {
            try ChildProcess.run(tarCommand, input: "/dev/null", outputFile: path)
        }
        do {
            try Self.check(status)
        } catch {
            try? FileSystem.remove(path)
            throw error
        }
    }

    package func write(toDescriptor descriptor: Int32) throws {
        try withExtendedLifetime(scratch) { try Self.check(ChildProcess.run(tarCommand, output: descriptor)) }
    }

    private static func requireStoppedDaemons(_ found: HostSearch) throws {
        for path in found.stores + found.seen {
            guard let directory = try? MonitorDirectory(path: path),
                let holder = try StoreHolder.find(of: directory.database)
            else { continue }
            throw ToolError(.inUse, "cannot gather \(path): in use by \(holder); stop the monitor first")
        }
        try found.requireStoppedOSDs(
            Deployment(dataDirectory: found.monitors.first ?? found.osds.first?.path ?? ""))
    }

    /// Extracts the OSDs' maps into one store per cluster and history.
    /// - Returns: `directory`, or nil if no OSD could be read.
    private static func collectMaps(of osds: [OSDDirectory], in directory: String, _ context: RecoveryContext)
        throws -> String?
    {
        let collected = try CollectedMaps(
            of: osds, in: "\(directory)/\(HostSearch.collectedMaps)", report: context.report)
        // The monitor stores are still useful, and the recovery plan lists the OSDs whose maps are missing.
        for failure in collected.failures { context.report(failure.description) }
        return collected.stores.isEmpty ? nil : directory
    }

    private var tarCommand: [String] {
        let top = root.hasSuffix("/") ? root : root + "/"
        // The backups of ceph-mon are on the monitor's own host, and may be many times the size of its store.
        let copies = found.seen.filter { !RocksDBBackup.isBackup($0) }
        let paths = Set(found.stores + copies + found.keyrings + found.osds.flatMap(\.keyrings)).sorted().map
        {
            $0.hasPrefix(top) ? String($0.dropFirst(top.count)) : $0
        }
        // Read errors are ignored, so that a failing disk still yields its readable files.
        var words = ["tar", "--create", "--dereference", "--ignore-failed-read", "--file", "-"]
        if let maps { words += ["--directory", maps, HostSearch.collectedMaps] }
        if !paths.isEmpty { words += ["--directory", FileSystem.resolved(top) ?? top] + paths }
        return words
    }

    private static func check(_ status: Int32) throws {
        // Status 1 means that a file changed while it was read. tar has printed a warning.
        guard status > 1 else { return }
        let cause =
            status == 127 ? "tar is not installed" : "tar failed with status \(status); see its errors above"
        throw ToolError(.inputOutput, "cannot write the tar file: \(cause)")
    }
}
