import Foundation

/// A real `ceph-mon` on a data directory, listening on free loopback ports. The process is stopped when this
/// object is released.
package final class CephMonitor {
    package typealias Failure = ClusterHarness.Failure

    package static var isInstalled: Bool {
        ["ceph-mon", "ceph", "monmaptool", "ceph-monstore-tool", "ceph-kvstore-tool"].allSatisfy {
            Program.installed($0) != nil
        }
    }

    package let configuration: String
    let fsid: String
    let address: String
    private let directory: TemporaryDirectory
    private let process: Process
    private let name: String
    private let root: CephRoot?

    /// Starts the monitor `name` on a store, after changing its monmap to free ports.
    /// - Parameters:
    ///   - dataDirectory: the data directory, which the monitor modifies.
    ///   - known: the fsid and address of a store whose monmap already has free ports.
    ///   - root: a root with the `ceph-mon` and `ceph` of another release.
    ///   - user: the user to which the monitor changes.
    package init(
        name: String = "a", dataDirectory: String, known: (fsid: String, address: String)? = nil,
        root: CephRoot? = nil, user: String? = nil
    ) throws {
        (self.root, self.name) = (root, name)
        directory = try TemporaryDirectory()
        configuration = "\(directory.path)/ceph.conf"
        address = try known?.address ?? "[v2:127.0.0.1:\(Self.freePort()),v1:127.0.0.1:\(Self.freePort())]"
        fsid = try known?.fsid ?? Self.fsid(of: dataDirectory, in: directory)
        let harness = try ClusterHarness(
            in: directory, fsid: fsid, addresses: [address], store: dataDirectory,
            options: "paxos_propose_interval = 0.05\npaxos_min_wait = 0.02")
        let monitor = ["ceph-mon"] + (user.map { ["--setuser", $0, "--setgroup", $0] } ?? [])
        if known == nil {
            try harness.makeMonMap([(name, address)])
        }
        if let user { try ClusterHarness.run(["chown", "-R", user, directory.path]) }
        if known == nil {
            // ceph-mon exits with its store open. If RocksDB's statistics thread starts only then, 16.2 crashes.
            let options = "--mon_rocksdb_options=compression=kNoCompression,stats_dump_period_sec=0"
            try ClusterHarness.run(
                monitor + ["-c", configuration, "-i", name, options, "--inject-monmap", harness.monMap])
        }
        process = try harness.start(root?.command(monitor) ?? monitor, id: name)
        // The monitor replies once it has formed its quorum of one.
        let answer = try ceph("-s", limit: 60)
        guard answer.status == 0 else { throw Failure(description: "ceph -s: \(answer.errorText)\n\(log)") }
    }

    deinit { stop() }

    package var processID: Int32 { process.processIdentifier }
    package var log: String {
        (try? String(contentsOfFile: "\(directory.path)/mon.\(name).log", encoding: .utf8)) ?? ""
    }

    /// Runs the `ceph` command against this monitor, with the monitors' own key.
    package func ceph(_ arguments: String..., limit: Double = 30) throws -> ProgramResult {
        try ceph(arguments, limit: limit)
    }

    package func ceph(_ arguments: [String], limit: Double = 30) throws -> ProgramResult {
        guard let root else { return try Self.runCeph(configuration, arguments, limit: limit) }
        let words = ["ceph"] + Self.options(configuration, limit: limit) + arguments
        return try root.run(words, limit: limit + 10)
    }

    private static func options(_ configuration: String, limit: Double) -> [String] {
        ["-c", configuration, "-n", "mon.", "--connect-timeout", "\(Int(limit))"]
    }

    package static func runCeph(
        _ configuration: String, _ arguments: [String], limit: Double = 30
    ) throws -> ProgramResult {
        try Program.run("ceph", options(configuration, limit: limit) + arguments, limit: limit + 10)
    }

    /// Stops the monitor cleanly, and kills it if it has not exited within ten seconds.
    package func stop() {
        guard process.isRunning else { return }
        process.end()
    }

    private static func fsid(of dataDirectory: String, in directory: TemporaryDirectory) throws -> String {
        let monmap = "\(directory.path)/old-monmap"
        try ClusterHarness.run([
            Program.built("monstore-tool"), dataDirectory, "get", "monmap", "--out", monmap,
        ])
        let text = try Program.run("monmaptool", ["--print", monmap]).text
        guard let line = text.split(separator: "\n").first(where: { $0.hasPrefix("fsid ") }) else {
            throw Failure(description: "no fsid in: \(text)")
        }
        return String(line.dropFirst(5))
    }

    /// Whether a loopback port is free.
    package static func isFree(_ port: UInt16) -> Bool { (try? bound(to: port)) != nil }

    /// Returns a free port below the ephemeral range. An outgoing connection could take an ephemeral port
    /// while a monitor restarts.
    package static func freePort() throws -> UInt16 {
        for _ in 0..<1000 {
            let port = UInt16.random(in: 10240..<32768)
            if isFree(port) { return port }
        }
        return try bound(to: 0)
    }

    /// Briefly binds a socket to a port. Port 0 lets the kernel choose.
    private static func bound(to port: UInt16) throws -> UInt16 {
        let descriptor = socket(AF_INET, Int32(SOCK_STREAM.rawValue), 0)
        defer { close(descriptor) }
        var address = sockaddr_in()
        address.sin_family = sa_family_t(AF_INET)
        address.sin_addr.s_addr = UInt32(0x7f00_0001).bigEndian
        address.sin_port = port.bigEndian
        var length = socklen_t(MemoryLayout<sockaddr_in>.size)
        let bound = withUnsafeMutablePointer(to: &address) { pointer in
            pointer.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                bind(descriptor, $0, length) == 0 && getsockname(descriptor, $0, &length) == 0
            }
        }
        guard bound else { throw Failure(description: "no free port: \(String(cString: strerror(errno)))") }
        return UInt16(bigEndian: address.sin_port)
    }
}
