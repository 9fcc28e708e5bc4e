import Foundation

/// The files of a test cluster in a temporary directory, and the means to start its daemons.
package struct ClusterHarness {
    package struct Failure: Error, CustomStringConvertible {
        package let description: String

        package init(description: String) { self.description = description }
    }

    package let directory: TemporaryDirectory
    private let fsid: String
    /// The root whose programs make the keyring and the monmap; nil for this host's.
    private let root: CephRoot?

    package var configuration: String { "\(directory.path)/ceph.conf" }
    package var keyring: String { "\(directory.path)/keyring" }
    package var monMap: String { "\(directory.path)/monmap" }

    /// Writes `ceph.conf`.
    /// - Parameters:
    ///   - store: an existing data directory with its keyring, for a single monitor.
    ///   - options: lines that continue the `[global]` section.
    package init(
        in directory: TemporaryDirectory, fsid: String = UUID().uuidString.lowercased(), addresses: [String],
        store: String? = nil, engine: String = "leveldb", authentication: String = "cephx",
        options: String = "", root: CephRoot? = nil
    ) throws {
        (self.directory, self.fsid, self.root) = (directory, fsid, root)
        let path = directory.path
        try """
        [global]
        fsid = \(fsid)
        mon_host = \(addresses.joined(separator: ","))
        auth_cluster_required = \(authentication)
        auth_service_required = \(authentication)
        auth_client_required = \(authentication)
        mon_keyvaluedb = \(engine)
        mon_allow_pool_delete = true
        keyring = \(store ?? path)/keyring
        run_dir = \(path)
        log_file = \(path)/$name.log
        mon_cluster_log_file = \(path)/$name.cluster.log
        \(options)
        [mon]
        mon_data = \(store ?? "\(path)/$name")
        admin_socket = \(path)/$name.asok
        pid_file = \(path)/$name.pid

        """.write(toFile: configuration, atomically: true, encoding: .utf8)
    }

    /// Creates the keys of `mon.` and `client.admin`.
    package func makeKeyring(_ arguments: [String] = []) throws {
        func caps(_ services: String...) -> [String] {
            services.flatMap { ["--cap", $0, "allow *"] } + arguments
        }
        try Self.run(
            ["ceph-authtool", "--create-keyring", keyring, "--gen-key", "-n", "mon."] + caps("mon"), in: root)
        try Self.run(
            ["ceph-authtool", keyring, "--gen-key", "-n", "client.admin"] + caps("mon", "osd", "mds", "mgr"),
            in: root)
    }

    /// - Parameter arguments: for `monmaptool`; by default those for a cluster of 16.2.
    package func makeMonMap(
        _ members: [(name: String, address: String)],
        _ arguments: [String] = ["--set-min-mon-release", "16", "--enable-all-features"]
    ) throws {
        let additions = members.flatMap { ["--addv", $0.name, $0.address] }
        try Self.run(
            ["monmaptool", "--create", "--clobber"] + additions + arguments + ["--fsid", fsid, monMap],
            in: root)
    }

    package func makeStore(_ name: String, with program: [String] = ["ceph-mon"], _ arguments: [String] = [])
        throws
    {
        try Self.run(
            program + ["-c", configuration, "-i", name, "--mkfs", "--monmap", monMap, "--keyring", keyring]
                + arguments)
    }

    /// Starts a daemon. Its output goes to `LABEL.out` and `LABEL.err`.
    package func start(
        _ program: [String], id: String, label: String? = nil, _ arguments: [String] = ["-f"],
        environment: [String: String] = [:]
    ) throws -> Process {
        let process = Process()
        process.executableURL = URL(
            fileURLWithPath: program[0].contains("/")
                ? program[0] : Program.installed(program[0]) ?? program[0])
        process.arguments = program.dropFirst() + ["-c", configuration, "-i", id] + arguments
        process.environment = ProcessInfo.processInfo.environment.merging(environment) { $1 }
        process.standardInput = FileHandle.nullDevice
        process.standardOutput = try directory.file("\(label ?? id).out")
        process.standardError = try directory.file("\(label ?? id).err")
        try process.start()
        return process
    }

    static func run(_ words: [String], in root: CephRoot? = nil) throws {
        let result = try root?.run(words) ?? Program.run(words[0], Array(words.dropFirst()))
        guard result.status == 0 else { throw Failure(description: result.errorText) }
    }
}
