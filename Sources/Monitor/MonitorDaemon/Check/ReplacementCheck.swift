import CephAuth
import CephEncoding
import CephTypes
import Monitor
import MonitorStore
import SystemSupport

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

    init(_ configuration: DaemonConfiguration) {
        self.configuration = configuration
        do {
            let (monitor, directory) = try loadStore()
            let host = HostCheck(configuration, database: directory.database)
            require("files") { try host.checkFiles() }
            require("address") { try host.checkAddresses(of: monitor) }
            require("key") { try Self.checkKey(of: monitor, configuration) }
            checkOptions(monitor.options, engine: directory.engine)
            checkWayBack(monitor.monmap, engine: directory.engine)
            add("peers", .unchecked, "no other monitor was contacted; see 'ceph quorum_status'")
        } catch {
            add("store", .failed, "\(error)")
            add("the rest", .unchecked, "files, address, key, options and the way back depend on the store")
        }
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

    private mutating func loadStore() throws -> (Monitor, MonitorDirectory) {
        let path = configuration.dataDirectory
        try StoreTasks.requireStore(in: path)
        let directory = try MonitorDirectory(path: path)
        // The logs of a running monitor may end within a write, so only a stopped monitor's can be judged.
        if try StoreHolder.find(of: directory.database) == nil {
            _ = try StoreVerification.run(on: directory, in: path)
        }
        guard !RepairFiles(directory: path).hasDiverged else {
            throw UsageError("a scrub found that \(path) differs from the stores of a majority")
        }
        let store = try SnapshotStore(path: directory.database)
        try StoreTasks.requireMagic(in: store, of: path)
        var count = 0
        try store.forEach { _, _, _ in
            count += 1
            return true
        }
        let monitor = try Monitor.tryStart(on: store, name: configuration.id, options: configuration.options)
        add(
            "store", .passed,
            "\(path), \(directory.engine.rawValue), release \(monitor.release); read all \(count) keys")
        return (monitor, directory)
    }

    private static func checkKey(of monitor: Monitor, _ configuration: DaemonConfiguration) throws -> String {
        guard AuthPolicy(options: monitor.options).clusterMethods.contains(.cephx) else {
            return "monitors do not use cephx"
        }
        let auth = monitor.service(AuthService.self)
        auth.keyring = configuration.monitorKeyring
        guard auth.auth(of: AuthEntityName(.mon)) != nil else {
            throw UsageError(
                "neither the store nor \(configuration.dataDirectory)/keyring has the mon. key; copy that file from another monitor"
            )
        }
        return "found the mon. key"
    }

    private mutating func checkOptions(_ options: MonitorOptions, engine: StoreEngine) {
        let count = findings.count
        do {
            try StoreTasks.requireConsentToSync(configuration)
            if engine == .rocksdb { try StoreOptions(configuration.options).rocksdb.validate() }
        } catch {
            add("options", .failed, "\(error)")
        }
        for setting in options.unsupported {
            add("options", .failed, "\(setting) is not supported; keep ceph-mon")
        }
        for warning in configuration.warnings { add("options", .warning, warning) }
        let ignored = options.withoutEffect.filter { !options.unsupported.contains($0) }
        if !ignored.isEmpty { add("options", .warning, "without effect: \(ignored.joined(separator: ", "))") }
        if findings.count == count { add("options", .passed, "none of the options without effect is set") }
    }

    private mutating func checkWayBack(_ monmap: MonMap, engine: StoreEngine) {
        switch WayBack(
            to: configuration.installed, monmap: monmap, engine: engine,
            directory: configuration.dataDirectory)
        {
        case .open(let text): add("way back", .passed, text)
        case .closed(let text): add("way back", .warning, text)
        case .unknown(let text): add("way back", .unchecked, text)
        }
    }
}
