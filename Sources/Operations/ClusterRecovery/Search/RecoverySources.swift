import ByteText
import CephAuth
import CephCluster
import CephEncoding
import Messenger
import MonitorStore
import NIOCore
import StoreAnalysis
import SystemSupport

/// The opened inputs of a recovery: stores, backups, archives, keyrings, and the maps extracted from OSDs.
package struct RecoverySources {
    package private(set) var inputs = Rescue.Inputs()
    /// Problems with single inputs, which did not stop the recovery.
    package private(set) var warnings: [String] = []
    /// The key of `mon.`, from an old data directory or a keyring.
    private(set) var monitorKey: CryptoKey?
    /// Holds the extracted maps and the salvaged copies that `inputs` reads from.
    private let scratch: ScratchDirectory

    /// - Parameters:
    ///   - osdMaps: data directories of stopped OSDs, or stores with extracted maps.
    ///   - old: monitor stores, backups and archives.
    ///   - replaced: the stores that earlier recoveries have replaced, oldest first.
    ///   - name: returns the name to show for a path.
    package init(
        osdMaps: [String], old: [String], replaced: [String] = [], keyrings: [String],
        scratch: ScratchDirectory,
        context: RecoveryContext,
        name: (String) -> String = { $0 }
    ) throws {
        self.scratch = scratch
        func open(_ path: String, named name: String) throws -> StoreSource {
            try context.openSource(at: path, named: name, scratch: scratch.newPath())
        }
        for path in keyrings { try readKeyrings(path) }
        var replacedSources: [StoreSource] = []
        for path in old + replaced {
            defer { readKeyring("\(path)/keyring") }
            if let record = (try? MonitorDirectory(path: path))?.unfinishedMove {
                context.report(
                    "warning: skipping \(name(path)), which may be the newest store: its move from "
                        + "\(Escape.line(record.source ?? "another directory")) was interrupted. Unless that directory is lost, first run "
                        + "'monstore-tool DATA_DIRECTORY compact' on its host")
                continue
            }
            let source = try open(path, named: name(path))
            // A store of maps extracted from OSDs has no Paxos log, and only the OSDs' keys.
            if source.isCollected { try add(source, path) } else { inputs.old.append(source) }
            if replaced.contains(path) { replacedSources.append(source) }
        }
        let osds = osdMaps.compactMap(OSDDirectory.init)
        for path in osdMaps where !osds.contains(where: { $0.path == path }) {
            try add(open(path, named: name(path)), path)
        }
        if !osds.isEmpty {
            // All local OSDs add their maps to one store, which is opened after the last of them.
            let collected = try CollectedMaps(of: osds, in: scratch.newPath(), report: context.report)
            warnings += collected.warnings
            try add(open(collected.store, named: "local OSDs"), collected.store)
        }
        for osd in osds { for keyring in osd.keyrings { readKeyring(keyring) } }
        do {
            try inputs.chooseHistory(replaced: replacedSources)
        } catch let rivals as RivalStores {
            rivals.differences.forEach(context.report)
            throw RecoveryError(.refused, rivals.description)
        }
    }

    private mutating func add(_ maps: StoreSource, _ path: String) throws {
        inputs.maps.append(maps)
        inputs.seen += try CollectedMaps.seen(in: path)
    }

    // MARK: Keyrings

    private mutating func readKeyrings(_ path: String) throws {
        try translated { try FileSystem.requireReadAccess(to: path) }
        if BackupFile.isFile(path) { return readKeyring(path) }
        guard let names = try? FileSystem.paths(below: path) else {
            return readKeyring(path)
        }
        for name in names.sorted() where name.hasSuffix("keyring") { readKeyring("\(path)/\(name)") }
    }

    private mutating func readKeyring(_ path: String) {
        guard FileSystem.exists(path) else { return }
        guard let bytes = try? FileSystem.contents(of: path, limit: 16 << 20) else {
            return warnings.append("skipping \(path): the file cannot be read, or is too large for a keyring")
        }
        do {
            let ring = try KeyRing(bytes: ByteBuffer(bytes: bytes))
            monitorKey = monitorKey ?? ring.keys[AuthEntityName(.mon)]?.key
            inputs.keyrings.append(ring)
            warnings += [ring.exposureWarning(forFile: path)].compactMap(\.self)
        } catch {
            warnings.append("skipping \(path): not a valid keyring: \(error)")
        }
    }
}
