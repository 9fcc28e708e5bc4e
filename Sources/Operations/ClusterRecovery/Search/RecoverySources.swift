import ByteText
import CephAuth
import CephCluster
import CephEncoding
import ClusterArchive
import DatabaseReader
import Messenger
import MonitorStore
import NIOCore
import SystemSupport
import ToolAdvice

/// The opened inputs of a recovery: stores, backups, archives, keyrings, and the maps extracted from OSDs.
package struct RecoverySources {
    package private(set) var inputs = Rescue.Inputs()
    /// Problems with single inputs, which did not stop the recovery.
    package private(set) var warnings: [String] = []
    /// Whether there are OSDs, and none of them could be read.
    private(set) var isBlindToOSDs = false
    /// Holds the extracted maps and the salvaged copies that `inputs` reads from.
    private let opener: SourceOpener
    /// For the name of each store, the data directories of the daemons that it comes from.
    private var origins: [String: [String]] = [:]

    /// - Parameters:
    ///   - osdMaps: data directories of stopped OSDs, or stores with extracted maps.
    ///   - old: monitor stores, backups and archives.
    ///   - found: the paths that the operator has not named. Such a store is left out if it cannot be read.
    ///   - side: the side that the operator has chosen.
    ///   - name: returns the name to show for a path.
    /// - Throws: ``UnchosenSides`` if the operator must choose.
    package init(
        osdMaps: [String], old: [String], found: Set<String> = [], keyrings: [String], side: ChosenSide,
        opener: SourceOpener, name: (String) -> String = { $0 }
    ) throws {
        self.opener = opener
        for path in old {
            guard let source = try open(path, named: name(path), isRequired: !found.contains(path)) else {
                continue
            }
            // A store of maps extracted from OSDs has no Paxos log, and only the OSDs' keys.
            if source.isCollected { try add(source, path) } else { inputs.old.append(source) }
            origins[source.name] = [path]
        }
        let osds = osdMaps.compactMap(OSDDirectory.init)
        for path in osdMaps where !osds.contains(where: { $0.path == path }) {
            try add(opener.source(at: path, named: name(path)), path)
        }
        if !osds.isEmpty { try extractMaps(of: osds) }
        let foreign = try inputs.chooseSide(side)
        warnings += foreign.map { "leaving out \($0.name), which belongs to another cluster" }
        // A keyring does not name its cluster, so only its directory and its secrets show that.
        let excluded = Set(foreign.flatMap { origins[$0.name] ?? [] })
        for path in keyrings {
            let isNamed = !found.contains(path) && BackupFile.isFile(path)
            for file in try Self.keyringFiles(at: path) where !excluded.contains(FileSystem.parent(of: file))
            {
                readKeyring(
                    file, named: name(file),
                    origin: isNamed
                        ? .confirmed
                        : Self.configuredKey(in: file).map { .configured($0.name, $0.fsid) } ?? .found)
            }
        }
        for path in old where !excluded.contains(path) {
            let file = (try? RocksDBBackup(path))?.keyring ?? "\(path)/keyring"
            readKeyring(file, named: name(file), origin: origins[name(path)] == nil ? .found : .confirmed)
        }
        for osd in osds where !excluded.contains(osd.path) {
            for file in osd.keyrings {
                readKeyring(file, named: name(file), origin: .osd(cluster: osd.cluster))
            }
        }
        inputs.dropKeys(of: foreign)
    }

    private mutating func open(_ path: String, named name: String, isRequired: Bool) throws -> StoreSource? {
        if let record = (try? MonitorDirectory(path: path))?.unfinishedMove {
            opener.context.report(
                "warning: skipping \(name), which may be the newest store: its move from "
                    + "\(Escape.line(record.source ?? "another directory")) was interrupted. Unless that directory is lost, first run "
                    + "'\(ToolCommand.compact.on("DATA_DIRECTORY"))' on its host")
            return nil
        }
        do {
            return try opener.source(at: path, named: name)
        } catch let error as StoreError where isRequired {
            throw StoreError(
                error.kind, "cannot read \(name), so leave it out or name another copy: \(error)")
        } catch  where !isRequired {
            opener.context.report("cannot read \(error is StoreError ? "" : "\(name): ")\(error)")
            warnings.append(
                "WARNING: this plan leaves out \(name), which cannot be read and may have newer data")
            return nil
        }
    }

    /// Fails only if no OSD can be read, and no other source can have an osdmap.
    private mutating func extractMaps(of osds: [OSDDirectory]) throws {
        let collected = try CollectedMaps(
            of: osds, in: opener.scratch.newPath(), report: opener.context.report)
        isBlindToOSDs = collected.stores.isEmpty && inputs.maps.isEmpty
        if isBlindToOSDs, inputs.old.isEmpty, let failure = collected.failures.first { throw failure }
        warnings += collected.failures.map(\.description)
        for (store, osds) in collected.stores.sorted(by: { $0.key < $1.key }) {
            let name =
                "local OSDs"
                + (collected.stores.count > 1 ? " of \(store.split(separator: "/").last ?? "")" : "")
            try add(opener.source(at: store, named: name), store)
            origins[name] = osds.map(\.path)
        }
    }

    private mutating func add(_ maps: StoreSource, _ path: String) throws {
        inputs.maps.append(maps)
        let seen = try CollectedMaps.seen(in: path)
        inputs.seen += seen.isEmpty ? [SeenMap(onlyOSDOf: maps)].compactMap(\.self) : seen
    }

    // MARK: Keyrings

    private static func keyringFiles(at path: String) throws -> [String] {
        try translated { try FileSystem.requireReadAccess(to: path) }
        let names = BackupFile.isFile(path) ? nil : try? FileSystem.paths(below: path)
        return names?.sorted().filter { $0.hasSuffix("keyring") }.map { "\(path)/\($0)" } ?? [path]
    }

    /// The key that Ceph's programs take from a file `CLUSTER.NAME.keyring`, for the cluster of `CLUSTER.conf`.
    private static func configuredKey(in file: String) -> (name: AuthEntityName, fsid: CephUUID)? {
        guard let (_, cluster, entity) = file.firstMatch(of: /([^\/.]+)\.([^\/]+)\.keyring$/)?.output,
            let name = AuthEntityName(entity == "mon" ? "mon." : String(entity)),
            let bytes = FileSystem.contents(ofRegularFile: "\(FileSystem.parent(of: file))/\(cluster).conf"),
            let fsid = (try? ConfigFile(saved: bytes))?.value(of: "fsid", in: ["global"])
        else { return nil }
        return CephUUID(fsid).map { (name, $0) }
    }

    private mutating func readKeyring(_ path: String, named name: String, origin: SourceKeyring.Origin) {
        guard FileSystem.exists(path) else { return }
        guard let bytes = try? FileSystem.contents(of: path, limit: 16 << 20) else {
            return warnings.append("skipping \(path): the file cannot be read, or is too large for a keyring")
        }
        do {
            let ring = try KeyRing(bytes: ByteBuffer(bytes: bytes))
            inputs.keyrings.append(SourceKeyring(ring, name: name, origin: origin))
            warnings += [ring.exposureWarning(forFile: path)].compactMap(\.self)
        } catch {
            warnings.append("skipping \(path): not a valid keyring: \(error)")
        }
    }
}
