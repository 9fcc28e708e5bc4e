import Foundation
import TestSupport
import Testing

/// Runs the container image's entry point and health check outside a container, with the client that the
/// image includes.
@Suite(.tier(.ceph)) struct ContainerTests {
    private final class Container {
        let directory: TemporaryDirectory
        /// A loopback address on which the monitor can use the default ports.
        var address: String
        let metrics: String
        private var process: Process?
        private static let package = URL(fileURLWithPath: Fixtures.directory)
            .deletingLastPathComponent().deletingLastPathComponent().path
        private static let programs = URL(fileURLWithPath: Program.built("monctl"))
            .deletingLastPathComponent().path

        init() throws {
            directory = try TemporaryDirectory()
            address = "127.\(Int.random(in: 1...254)).\(Int.random(in: 0...255)).\(Int.random(in: 1...254))"
            metrics = "127.0.0.1:\(try CephMonitor.freePort())"
        }

        deinit { stop() }

        private var environment: [String: String] {
            [
                "PATH": "\(Self.programs):/usr/bin:/bin", "DATA": directory.path, "METRICS": metrics,
                "MON_ADDR": address, "KEYRING": "\(directory.path)/none",
            ]
        }

        func start() throws {
            let process = Process()
            process.executableURL = URL(fileURLWithPath: "\(Self.package)/deploy/container/entrypoint")
            process.environment = environment
            process.standardInput = FileHandle.nullDevice
            process.standardOutput = try directory.file("out")
            process.standardError = try directory.file("err")
            try process.start()
            self.process = process
        }

        func stop() {
            process?.end()
            process = nil
        }

        /// Starts the monitor for the first time, and waits until its health check passes.
        func startAndWait() throws {
            try start()
            try waitUntil("the health check passes") { try isHealthy() }
        }

        func isHealthy() throws -> Bool {
            try Program.run(
                "\(Self.package)/deploy/container/healthcheck", [], environment: environment, limit: 10
            ).status == 0
        }

        func monctl(_ arguments: String...) throws -> ProgramResult {
            try Program.run(
                Program.built("monctl"), ["-c", "\(directory.path)/ceph.conf", "--timeout", "30"] + arguments)
        }
    }

    @Test func `the entry point creates a store and keys once, and reuses them after a restart`()
        throws
    {
        let container = try Container()
        #expect(try !container.isHealthy())
        try container.startAndWait()
        #expect(try container.monctl("config-key", "set", "k", "kept").errorText == "set k\n")
        let fsid = try container.monctl("fsid").text
        container.stop()
        #expect(try !container.isHealthy())
        try container.start()
        #expect(try container.monctl("config-key", "get", "k").text == "kept\n")
        #expect(try container.monctl("fsid").text == fsid)
        #expect(try container.monctl("-s").text.contains("mon: 1 daemons, quorum a"))
    }

    @Test func `a single monitor follows its container to another address, and keeps its data`() throws {
        let container = try Container()
        try container.startAndWait()
        #expect(try container.monctl("config-key", "set", "k", "kept").status == 0)
        container.stop()
        container.address = try Container().address
        try container.startAndWait()
        #expect(try container.monctl("config-key", "get", "k").text == "kept\n")
        let names = try FileManager.default.contentsOfDirectory(atPath: "\(container.directory.path)/mon.a")
        #expect(names.filter { $0.hasPrefix("store.db") } == ["store.db"])
    }

    @Test func `a new cluster accepts only aes256k keys, and has no authentication warnings`() throws {
        let container = try Container()
        try container.startAndWait()
        #expect(try container.monctl("mon", "dump").text.contains("auth_allowed_ciphers aes256k\n"))
        #expect(try container.monctl("auth", "get-key", "client.admin").text.hasPrefix("Ag"))
        let reclaim = try container.monctl(
            "tell", "mon.a", "config", "get", "auth_allow_insecure_global_id_reclaim")
        #expect(reclaim.text.contains("false"))
        let health = try container.monctl("health", "detail").text
        #expect(health.hasPrefix("HEALTH_") && !health.contains("AUTH_"))
    }

    @Test func `monctl reports errors with Ceph's error number`() throws {
        let container = try Container()
        try container.startAndWait()
        let absent = try container.monctl("config-key", "get", "nothing")
        #expect(absent.status == 2)
        #expect(absent.errorText.hasPrefix("Error ENOENT: "))
        let unknown = try container.monctl("no", "such", "command")
        #expect(unknown.status == 22)
        #expect(unknown.errorText == "Error EINVAL: no valid command found\n")
    }
}
