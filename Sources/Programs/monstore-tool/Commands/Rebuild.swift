import ArgumentParser
import CephCluster
import CephCommon
import CephEncoding
import CephPlacement
import ClusterRecovery
import Consensus
import Messenger
import MonitorStore
import NIOCore
import StoreCheck
import StoreEditing
import SystemSupport
import ToolAdvice

/// `rebuild`
struct Rebuild: StoreWritingCommand {
    static let configuration = CommandConfiguration(
        commandName: "rebuild",
        abstract: "Rebuilds a store from OSD maps, like ceph-monstore-tool. Prefer 'rescue'.",
        discussion: """
            Turns the maps collected by 'ceph-objectstore-tool --op update-mon-db' into a store that a \
            monitor can start on. Client keys that are not in --keyring, the configuration database and \
            file systems are lost; 'rescue' recovers more. The new monmap comes from --monmap, or from \
            the monitors in ceph.conf (-c, CEPH_CONF or /etc/ceph/ceph.conf) with the names in --mon-ids. \
            Its release and ciphers follow from the OSD maps and the keys.
            """)

    @OptionGroup var operand: StoreDirectory
    @Option(help: "a keyring with the keys of mon. and client.admin") var keyring: String?
    @Option(
        parsing: .upToNextOption, help: "monitor names, in the order of their addresses (default: a b c …)")
    var monIds: [String] = []
    @Argument(help: .hidden) var positionalIds: [String] = []
    @Option(name: .customShort("m"), help: "monitor addresses, in place of mon_host") var monHost: String?
    @Option(help: "a monmap file, as created by monmaptool") var monmap: String?
    @Option(name: .shortAndLong, help: "path of ceph.conf") var conf: String?
    @Flag(help: "continue even if local OSDs have newer osdmaps and would delete pools") var yes = false
    @OptionGroup var undo: UndoOption

    func run() throws {
        let keyring = try readKeyring()
        let configuration = try ClusterConfiguration(path: conf, hosts: monHost, general: settings.general)
        let members = try readMonMap(configuration) ?? configuration.monitors(named: monIds + positionalIds)
        try StoreAge.refuseOld(store.directory.database, unless: yes, isAlone: true)
        try store.openForReading().requireKnownRelease(named: store.path)
        let database = try store.openForWriting()
        let rebuild = try StoreRebuild(
            database, members: members, keyring: keyring, options: configuration.options)
        try undo.record(in: store.directory) { log in
            Terminal.note(rebuild.monMap.text(at: rebuild.monMap.encodingLevel))
            try rebuild.apply(to: database) { try log.apply($0, to: database) }
        }
        if let warning = rebuild.initialMembersWarning { Terminal.note("warning: \(warning)") }
        guard configuration.usesCephX else { return }
        if let warning = rebuild.missingKeysWarning { Terminal.note("warning: \(warning)") }
        if let warning = rebuild.weakKeysWarning { Terminal.note("warning: \(warning)") }
        if let lockout = rebuild.lockout { Terminal.note("warning: \(lockout). Then run rebuild again") }
    }

    private func readKeyring() throws -> KeyRing? {
        guard let keyring else { return nil }
        let bytes = try FileSystem.contents(of: keyring)
        let ring: KeyRing
        do {
            ring = try KeyRing(bytes: ByteBuffer(bytes: bytes))
        } catch {
            throw ToolError(.corrupt, "\(keyring) is not a valid keyring: \(error)")
        }
        guard !ring.keys.isEmpty else { throw ToolError(.corrupt, "\(keyring) has no keys") }
        if let warning = ring.exposureWarning(forFile: keyring) { Terminal.note(warning) }
        return ring
    }

    /// The map of `--monmap`, or of the option `monmap`; nil without either.
    private func readMonMap(_ configuration: ClusterConfiguration) throws -> MonMap? {
        let path = monmap ?? configuration.options.expand(configuration.options.string(.monmap))
        guard !path.isEmpty else { return nil }
        let bytes = try FileSystem.contents(of: path)
        do {
            return try MonMap.decode(from: ByteBuffer(bytes: bytes))
        } catch {
            throw ToolError(
                .corrupt,
                "\(path) is not a valid monmap: \(error); create one with `monmaptool "
                    + "--create` or `ceph mon getmap -o FILE`"
            )
        }
    }
}

/// `rewrite-crush`
struct RewriteCrush: StoreWritingCommand {
    static let configuration = CommandConfiguration(
        commandName: "rewrite-crush",
        abstract: "Replaces a bad CRUSH map in all OSD maps after a good epoch.",
        discussion: """
            The change is stored as a Paxos proposal, which the monitors commit when they form a quorum. \
            A single monitor ignores such proposals, so use --commit in a single-monitor cluster.
            """)

    @OptionGroup var operand: StoreDirectory
    @Option(help: "file with the good CRUSH map (default: that of the good epoch)") var crush: String?
    @Option(parsing: .unconditional, help: "last good epoch; -N counts back from the newest")
    var goodEpoch: Int64 = -1
    @Flag(help: "commit the change immediately, for a single-monitor cluster") var commit = false
    @OptionGroup var undo: UndoOption

    func run() throws {
        try store.openForReading().requireKnownRelease(named: store.path)
        let database = try store.openForWriting()
        let rewrite = try CrushRewrite(database, goodEpoch: goodEpoch, crush: try readCrushMap())
        guard rewrite.isNeeded else {
            Terminal.print(
                "good epoch is greater or equal to the last committed one: "
                    + "\(rewrite.goodEpoch) >= \(rewrite.lastEpoch)")
            return
        }
        let content = try rewrite.content { Terminal.print($0) }
        let transaction =
            try commit ? rewrite.commit(content) : rewrite.proposal(content) { Terminal.print($0) }
        try undo.record(in: store.directory) { try $0.apply(transaction, to: database) }
    }

    private func readCrushMap() throws -> CrushMap? {
        guard let crush else { return nil }
        let bytes = try FileSystem.contents(of: crush)
        // The file is a decompiled map, as written by crushtool -d.
        if bytes.starts(with: "#".utf8) || bytes.starts(with: "tunable".utf8) {
            let text = String(cephBytes: bytes).replacing("\r\n", with: "\n")
            let map = try CrushMap(text: text.replacing("\r", with: "\n"))
            guard !map.buckets.isEmpty else { throw ToolError(.corrupt, "\(crush) has no buckets") }
            return map
        }
        do {
            return try CrushMap.decode(from: ByteBuffer(bytes: bytes))
        } catch {
            throw ToolError(.corrupt, "\(crush) is not a compiled or decompiled CRUSH map: \(error)")
        }
    }
}
