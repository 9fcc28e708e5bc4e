import CephAuth
import CephCluster
import CephEncoding
import CephInstallation
import CephMessages
import Consensus
import ConsensusTypes
import Messenger
import Monitor
import MonitorServices
import MonitorStore
import NIOCore
import NIOPosix
import StoreCheck
import SystemSupport
import ToolAdvice
import WebPort

/// `--check`: takes the steps of a start on a snapshot of the store, which may belong to a running monitor.
struct ReplacementCheck {
    private enum Verdict: String {
        case passed = "ok"
        case warning
        case failed = "FAILED"
        case unchecked = "not checked"
    }

    private let configuration: DaemonConfiguration
    private var findings: [(subject: String, verdict: Verdict, text: String)] = []

    private var steps: StartSteps { StartSteps(configuration: configuration) }

    /// - Parameter privileges: are dropped once the store is read, which may have files that a start would hand over first.
    init(_ configuration: DaemonConfiguration, _ privileges: Privileges) async throws {
        self.configuration = configuration
        let prepared = privileges.pathsToPrepare(configuration)
        if let warning = steps.enterDirectory() { add("options", .warning, warning) }
        let loaded = examineStore()
        let keyring =
            prepared.contains("\(configuration.dataDirectory)/keyring") ? configuration.monitorKeyring : nil
        let isRunning = (try? StoreHolder.find(of: "\(configuration.dataDirectory)/store.db")) != nil
        try privileges.take()
        require("files") { [steps] in
            try steps.requireFiles(except: prepared)
            return "writable for \(Accounts.ofProcess), with enough free space"
        }
        guard let (monitor, directory) = loaded else {
            checkOptions(configuration.options)
            add("the rest", .unchecked, "address, key and the way back depend on the store")
            return
        }
        do {
            add(
                "address", .passed,
                try await Self.listen(at: steps.locate(monitor), steps, anyPort: isRunning))
        } catch { add("address", .failed, "\(error)") }
        if case let fsid = configuration.options.fsid, !fsid.isZero, fsid != monitor.monmap.fsid {
            add(
                "cluster", .failed,
                "the store \(QuorumFault.otherCluster.text), \(monitor.monmap.fsid), but the configuration has fsid \(fsid)"
            )
        }
        // The installed version decides which options exist.
        monitor.adoptReleases(of: configuration)
        monitor.chooseVersion()
        checkKey(of: monitor, keyring ?? configuration.monitorKeyring)
        if let lockout = monitor.lockout { add("key", .warning, lockout) }
        checkOptions(monitor.options)
        checkWayBack(monitor, engine: directory.engine)
        checkRelease(monitor)
        let installed = configuration.installed.monitor?.version
        for text in UncomparedVersions(monitor: monitor).descriptions(installed: installed) {
            add("version", .warning, "\(text); upgrade swift-ceph-mon first")
        }
        add("peers", .unchecked, "no other monitor was contacted; run '\(ToolCommand.doctor)'")
    }

    /// Takes the steps at which ceph-mon would fail too, as the calling user, and without reading every key. Blocks.
    fileprivate init(briefly configuration: DaemonConfiguration) throws {
        self.configuration = configuration
        let prepared = try Privileges(configuration).pathsToPrepare(configuration)
        let loaded = examineStore(readsAllKeys: false)
        require("files") { [steps] in
            try steps.requireFiles(except: prepared)
            return ""
        }
        guard let (monitor, directory) = loaded else { return }
        checkKey(of: monitor, configuration.monitorKeyring)
        guard (try? StoreHolder.find(of: directory.database)) == nil else { return }
        require("address") { [steps] in
            let own = try steps.locate(monitor)
            let loop = MultiThreadedEventLoopGroup.singleton.next()
            return try loop.makeFutureWithTask { try await Self.listen(at: own, steps, anyPort: false) }
                .wait()
        }
    }

    fileprivate var failures: [(step: String, failure: String)] {
        findings.filter { $0.verdict == .failed }.map { ($0.subject, $0.text) }
    }

    var hasPassed: Bool { !findings.contains { $0.verdict == .failed } }

    var report: String {
        let lines = findings.map { "\($0.subject): \($0.verdict.rawValue): \($0.text)" }
        return (lines + ["swift-ceph-mon \(hasPassed ? "can" : "cannot") run mon.\(configuration.id)"])
            .joined(separator: "\n")
    }

    private mutating func add(_ subject: String, _ verdict: Verdict, _ text: String) {
        findings.append((subject, verdict, text))
    }

    private mutating func require(_ subject: String, _ check: () throws -> String) {
        do { add(subject, .passed, try check()) } catch { add(subject, .failed, "\(error)") }
    }

    private mutating func examineStore(readsAllKeys: Bool = true) -> (Monitor, MonitorDirectory)? {
        do {
            if case .intact = try steps.verifyStore(tableTime: .zero) { return try loadStore(readsAllKeys) }
            add(
                "store", .warning,
                "the log ends in a write that was never acknowledged, which a start removes")
        } catch {
            let isCorrupt = (error as? StoreError)?.meansLostData == true
            let isRepaired =
                isCorrupt
                && SelfRepair.isPossible(configuration, RepairFiles(directory: configuration.dataDirectory))
            add(
                "store", .failed,
                "\(error)" + (isRepaired ? "; self-repair could replace it with a copy from a quorum" : ""))
        }
        return nil
    }

    private mutating func loadStore(_ readsAllKeys: Bool) throws -> (Monitor, MonitorDirectory) {
        let path = configuration.dataDirectory
        try StoreTasks.requireStore(in: path)
        let directory = try MonitorDirectory(path: path)
        let store = try SnapshotStore(path: directory.database)
        let rewrite = try RocksDBRewrite(of: store, at: directory.database)
        try StoreTasks.requireMagic(in: store, of: path)
        let monitor = try Monitor.tryStart(
            on: store, name: configuration.id, options: configuration.options,
            monmap: configuration.monMapAtStart(on: store))
        let identity = "\(path), \(directory.engine.rawValue), release \(monitor.release)"
        if readsAllKeys { try checkContents(of: directory, identity) }
        // ceph-mon needs no rewrite, so the brief check leaves it out.
        if let rewrite, readsAllKeys {
            require("format") {
                try rewrite.requireSpace()
                return "\(rewrite.cause); the first start rewrites the store, and changes no key or value"
            }
        }
        return (monitor, directory)
    }

    /// A monitor runs in spite of most findings, and so does ceph-mon, so only unreadable data fails the check.
    private mutating func checkContents(of directory: MonitorDirectory, _ identity: String) throws {
        let report = try StoreChecker.check(directory, start: { try Monitor.tryStart(on: $0) })
        guard let fault = report.defects.first ?? report.faults.first else {
            return add("store", .passed, "\(identity); read all \(report.keys) keys")
        }
        guard !report.needsSalvage else { throw StoreError(.corruption, fault.sentence) }
        let command = ToolCommand.check.on(configuration.dataDirectory)
        add("store", .warning, "\(identity); '\(command)' finds \(report.verdict): \(fault.summary)")
    }

    /// Opens the sockets of a start, which admit no peer, and closes them.
    /// - Parameter anyPort: whether free ports stand in for those that the running monitor holds.
    private static func listen(at own: OwnAddresses, _ steps: StartSteps, anyPort: Bool) async throws
        -> String
    {
        var tried = own
        for index in tried.bound.addresses.indices where anyPort {
            tried.bound.addresses[index].socket.port = 0
        }
        let loop = MultiThreadedEventLoopGroup.singleton.next()
        let settings = MessengerConfiguration(
            name: EntityName(.mon, -1), nonce: 0, policies: PolicySet(standard: .losslessClient()))
        let messenger = Messenger(group: loop, configuration: settings, dispatcher: NoPeers())
        try await steps.bind(messenger, to: tried)
        try await steps.openMetrics(at: steps.requiredMetricsAddress, on: loop, anyPort: anyPort) { _ in
            loop.makeFailedFuture(CancellationError())
        }?.close()
        await messenger.shutdown()
        return "would bind \(own.bound)"
            + (own.bound == own.announced ? "" : " and announce \(own.announced)")
    }

    /// A monitor without the key starts, but cannot join any other.
    private mutating func checkKey(of monitor: Monitor, _ keyring: KeyRing) {
        guard AuthPolicy(options: monitor.options).clusterMethods.contains(.cephx) else {
            return add("key", .passed, "monitors do not use cephx")
        }
        let auth = monitor.services.auth
        auth.keyring = keyring
        guard auth.auth(of: AuthEntityName(.mon)) == nil else {
            return add("key", .passed, "found the mon. key")
        }
        add(
            "key", monitor.monmap.ranks == [configuration.id] ? .warning : .failed,
            "neither the store nor \(configuration.dataDirectory)/keyring has the mon. key; copy that file from another monitor"
        )
    }

    private mutating func checkOptions(_ options: MonitorOptions) {
        let count = findings.count
        do {
            try steps.requireOptions()
        } catch {
            add("options", .failed, "\(error)")
        }
        for setting in options.unsupported {
            add("options", .failed, "\(setting) is not supported; keep ceph-mon")
        }
        for warning in configuration.warnings { add("options", .warning, warning) }
        if let warning = options.removedAuthOptionWarning { add("options", .warning, warning) }
        let ignored = options.withoutEffect.filter { !options.unsupported.contains($0) }
        if !ignored.isEmpty { add("options", .warning, "without effect: \(ignored.joined(separator: ", "))") }
        if findings.count == count { add("options", .passed, "none of the options without effect is set") }
    }

    private mutating func checkRelease(_ monitor: Monitor) {
        do {
            switch try ReleaseChoice(monitor: monitor).forecast() {
            case .stays: add("release", .passed, "stays at \(monitor.release)")
            case .rises(let rise):
                add(
                    "release", .warning,
                    "this start raises \(rise) for good, unless another host was rolled back")
            case .dependsOnPeers(let rise):
                add(
                    "release", .unchecked,
                    "this start may raise \(rise) for good: this host allows that, and the other monitors' present "
                        + "votes are not known")
            }
        } catch { add("release", .unchecked, "\(error)") }
    }

    private mutating func checkWayBack(_ monitor: Monitor, engine: StoreEngine) {
        switch WayBack(for: monitor, configuration, engine: engine) {
        case .open(let text): add("way back", .passed, text)
        case .closed(let text): add("way back", .warning, text)
        case .unknown(let text): add("way back", .unchecked, text)
        }
    }
}

/// `--check` for `monctl doctor`.
package enum StartCheck {
    /// The steps at which a start with these arguments would fail. Blocks, and changes no file.
    package static func failures(of arguments: [String]) -> [(step: String, failure: String)] {
        do {
            let configuration = try DaemonConfiguration(MonitorCommandLine(arguments), environment: [:])
            return try ReplacementCheck(briefly: configuration).failures
        } catch {
            return [("options", "\(error)")]
        }
    }
}

private final class NoPeers: Dispatcher {
    func messengerReady(_ connection: Connection) {}
    func received(_ message: MessageEnvelope, on connection: Connection, reservation: MessageReservation) {}
    func reset(_ connection: Connection, _ kind: ResetKind) {}
}
