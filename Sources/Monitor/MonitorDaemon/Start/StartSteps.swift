import CephCluster
import CephEncoding
import DatabaseReader
import Glibc
import Messenger
import Monitor
import MonitorStore
import NIOCore
import SystemPackage
import SystemSupport
import WebPort

/// The steps at which a start can fail. None writes a file, so `--check` runs them too.
struct StartSteps {
    /// The state of a store that its engine may open.
    enum Condition {
        /// With the last sequence number, unless only the engine can read the store.
        case intact(sequence: UInt64?)
        /// The log must first be cut off at a write that was never acknowledged.
        case unsyncedTail(LogHole, MonitorDirectory)
    }

    let configuration: DaemonConfiguration

    /// Applies `chdir`, on which all relative paths depend.
    /// - Returns: a warning if that fails.
    func enterDirectory() -> String? {
        let directory = configuration.path(.chdir)
        guard !directory.isEmpty, chdir(directory.cephCString) != 0 else { return nil }
        return "chdir: cannot enter \(directory); keeping the current directory"
    }

    func requireOptions() throws {
        try StoreTasks.requireConsentToSync(configuration)
        if (try? MonitorDirectory(path: configuration.dataDirectory))?.engine == .rocksdb {
            try StoreOptions(configuration.options).rocksdb.validate()
        }
    }

    /// - Parameter prepared: the paths that a start would create for this user, or give to it, before it drops its privileges.
    func requireFiles(except prepared: Set<String> = []) throws {
        try StoreTasks.requireFreeSpace(configuration)
        let database = "\(configuration.dataDirectory)/store.db"
        var needs = [database, "\(database)/LOCK"].map { ($0, W_OK) }
        for name in (try? FileSystem.names(in: database)) ?? []
        where name.hasPrefix("MANIFEST-")
            || ["CURRENT", ".log", ".sst", ".ldb"].contains(where: name.hasSuffix)
        {
            needs.append(("\(database)/\(name)", R_OK))
        }
        for (path, mode) in needs
        where !prepared.contains(path) && faccessat(AT_FDCWD, path.cephCString, mode, 0) != 0 {
            let code = Errno.last
            // A lost or unreadable file is a matter for self-repair.
            guard [.permissionDenied, .notPermitted, .readOnlyFileSystem].contains(code) else { continue }
            throw UsageError("cannot \(mode == R_OK ? "read" : "write to") \(path): \(Files.reason(code))")
        }
        try requireWorkingFileSystem(at: database)
        try requirePidFile(except: prepared)
    }

    /// After an error, ext4 can show the option `rw` and pass `access`, but refuse every write.
    private func requireWorkingFileSystem(at directory: String) throws {
        do {
            try DiskProbe.createUnnamedFile(in: directory).close()
        } catch let code as Errno where code == .readOnlyFileSystem || code == .ioError {
            throw UsageError(
                "cannot write to \(directory): \(code). A file system turns read-only after an error; "
                    + "see dmesg, then unmount and check it")
        } catch {
            // Permissions and free space have checks of their own, and NFS has no unnamed files.
        }
    }

    private func requirePidFile(except prepared: Set<String>) throws {
        let pidFile = configuration.path(.pid_file)
        let target = FileSystem.exists(pidFile) ? pidFile : FileSystem.parent(of: pidFile)
        guard !FileSystem.isDirectory(pidFile) else {
            throw UsageError("cannot write \(pidFile): \(Errno.isDirectory)")
        }
        guard !pidFile.isEmpty, !prepared.contains(FileSystem.absolute(target)),
            faccessat(AT_FDCWD, target.cephCString, W_OK, 0) != 0
        else {
            return
        }
        let code = Errno.last
        throw UsageError("cannot write \(pidFile): \(Files.reason(code))")
    }

    /// - Throws: the errors of ``StoreVerification/run(on:in:tableTime:)``.
    func verifyStore(tableTime: Duration) throws -> Condition {
        let files = RepairFiles(directory: configuration.dataDirectory)
        // Opening gives the better message for a missing store. The log of a running monitor may end within a write.
        guard let directory = try? MonitorDirectory(path: files.directory),
            (try? StoreHolder.find(of: directory.database)) == nil
        else { return .intact(sequence: nil) }
        if files.hasDiverged { throw files.divergence }
        do {
            return .intact(
                sequence: try StoreVerification.run(on: directory, in: files.directory, tableTime: tableTime))
        } catch let error as StoreError where error.kind == .corruption {
            guard let hole = StoreVerification.unsyncedTail(of: directory, in: files.directory) else {
                throw error
            }
            return .unsyncedTail(hole, directory)
        }
    }

    /// Gives a loaded monitor its addresses and its CRUSH location.
    func locate(_ monitor: Monitor) throws -> OwnAddresses {
        let own = try OwnAddresses(configuration, assigningTo: monitor)
        try monitor.requestCrushLocation(configuration.commandLine.crushLocation)
        return own
    }

    /// - Throws: ``UsageError`` if an address is not available.
    func bind(_ messenger: Messenger, to addresses: OwnAddresses) async throws {
        do {
            try await messenger.bind(addresses.bound, announcing: addresses.announced)
        } catch let error as IOError {
            throw UsageError(
                "cannot listen at \(addresses.bound): \(MonitorDaemon.reason(error))\(MonitorDaemon.advice(error.errnoCode))"
            )
        }
    }

    /// The metrics address on the command line; empty if there is none. Only this address can make a start fail: a
    /// mistake in the cluster's configuration would stop all monitors, and could not be corrected without them.
    var requiredMetricsAddress: String {
        let options = configuration.options
        let isGiven = options.value(of: StringOption.mon_metrics_addr.rawValue, at: .cmdline) != nil
        return isGiven ? options.string(.mon_metrics_addr) : ""
    }

    /// Listens at a metrics address, unless it is empty.
    func openMetrics(
        at address: String, on loop: any EventLoop, anyPort: Bool = false,
        respond: @escaping WebServer.Responder
    ) async throws -> WebServer? {
        guard !address.isEmpty else { return nil }
        let name = address == requiredMetricsAddress ? "--metrics-addr" : "mon_metrics_addr"
        guard var endpoint = WebAddress(address) else {
            throw UsageError("\(name) takes HOST:PORT, such as 127.0.0.1:9293, not \(address)")
        }
        if anyPort { endpoint.port = 0 }
        do {
            return try await WebServer.open(endpoint, on: loop, respond: respond).get()
        } catch let error as IOError {
            let advice =
                Errno(rawValue: error.errnoCode) == .addressInUse
                ? "; 'ss -ltnp' shows the process that uses it" : ""
            throw UsageError("\(name) \(address): \(MonitorDaemon.reason(error))\(advice)")
        }
    }
}
