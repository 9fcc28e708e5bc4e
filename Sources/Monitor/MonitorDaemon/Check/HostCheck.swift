import CephEncoding
import CephTypes
import Glibc
import Monitor
import MonitorStore
import NIOCore
import SystemSupport

/// The part of `--check` that concerns the host: permissions, free space and addresses. Each check returns a
/// description of its result, or throws the error that would stop the monitor.
struct HostCheck {
    private let configuration: DaemonConfiguration
    private let database: String

    init(_ configuration: DaemonConfiguration, database: String) {
        (self.configuration, self.database) = (configuration, database)
    }

    func checkFiles() throws -> String {
        try StoreTasks.requireFreeSpace(configuration)
        var paths = [configuration.dataDirectory, database] + ["\(database)/LOCK"].filter(FileSystem.exists)
        let pidFile = configuration.path(.pid_file)
        // A start creates `run_dir` if it is missing, and the running monitor removes its pid file.
        let parent = FileSystem.parent(of: pidFile)
        if !pidFile.isEmpty, FileSystem.exists(parent) || parent != configuration.path(.run_dir) {
            paths.append(parent)
        }
        for path in paths where faccessat(AT_FDCWD, path, W_OK, 0) != 0 {
            throw UsageError("cannot write to \(path): \(Files.reason(Errno.last))")
        }
        return "writable for \(Accounts.ofProcess), with enough free space"
    }

    func checkAddresses(of monitor: Monitor) throws -> String {
        let own = try OwnAddresses(configuration, assigningTo: monitor)
        let isRunning = try StoreHolder.find(of: database) != nil
        for address in own.bound.addresses {
            // The monitor that is to be replaced holds the ports, so any free port stands in for them.
            guard let code = try Self.bindError(address.socket, port: isRunning ? 0 : address.socket.port)
            else { continue }
            throw UsageError("cannot listen at \(address): \(code)\(MonitorDaemon.advice(code.rawValue))")
        }
        return "would bind \(own.bound)"
            + (own.bound == own.announced ? "" : " and announce \(own.announced)")
    }

    /// Binds a socket without listening, and closes it.
    private static func bindError(_ host: CephEncoding.SocketAddress, port: UInt16) throws -> Errno? {
        let address = try NIOCore.SocketAddress(
            packedIPAddress: ByteBuffer(bytes: host.host), port: Int(port))
        let descriptor = socket(address.protocol.rawValue, Int32(SOCK_STREAM.rawValue), 0)
        guard descriptor >= 0 else { return Errno.last }
        defer { close(descriptor) }
        var isOn: Int32 = 1
        setsockopt(descriptor, SOL_SOCKET, SO_REUSEADDR, &isOn, socklen_t(MemoryLayout<Int32>.size))
        return address.withSockAddr { bind(descriptor, $0, socklen_t($1)) == 0 ? nil : Errno.last }
    }
}
