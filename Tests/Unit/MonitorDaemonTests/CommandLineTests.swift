import CephCluster
import Foundation
import TestSupport
import Testing

@testable import MonitorDaemon

@Suite struct CommandLineTests {
    @Test func `ceph-mon's command line is understood`() throws {
        let line = try MonitorCommandLine([
            "-i", "a", "--mkfs", "--monmap", "map", "--keyring=ring", "--mon-data", "/data", "--debug_mon=10",
            "--no-mon-allow-pool-delete", "-f",
        ])
        #expect(line.id == "a")
        #expect(line.isForeground)
        #expect(line.monMap == "map")
        #expect(line.keyring == "ring")
        #expect(line.options.map(\.name) == ["mon_data", "debug_mon", "mon_allow_pool_delete"])
        #expect(line.options.map(\.value) == ["/data", "10", "false"])
    }

    @Test func `default options apply unless overridden, and unknown ones are ignored`() throws {
        let line = try MonitorCommandLine([
            "-i", "a", "--default-log-to-file=false", "--default_log_stderr_prefix=debug ",
            "--default-mon-lease", "7",
            "--default-of-a-later-release=1", "--mon-lease=6", "--mon-cluster-log-file=",
        ])
        let options = try DaemonConfiguration(line, environment: ["CEPH_CONF": "/dev/null"]).options
        #expect(!options.bool("log_to_file"))
        #expect(options.string("log_stderr_prefix") == "debug ")
        #expect(options.string("mon_lease") == "6.000000")
        #expect(options.string("mon_cluster_log_file").isEmpty)
        #expect(line.notes.count == 1)
    }

    @Test func `CEPH_ARGS adds arguments, and the command line takes precedence`() throws {
        let environment = ["CEPH_ARGS": "--id b --mon-lease=6 --setuser root", "CEPH_CONF": "/dev/null"]
        let line = try MonitorCommandLine(
            ["-i", "a", "--setuser", "daemon"], after: DaemonConfiguration.arguments(in: environment))
        let configuration = try DaemonConfiguration(line, environment: environment)
        #expect(configuration.id == "a")
        #expect(configuration.options.string("mon_lease") == "6.000000")
        #expect(configuration.options.string("setuser") == "daemon")
    }

    /// Rook's recovery procedure passes options whose variables are unset.
    @Test func `options with an empty value are ignored`() throws {
        let words = [
            "--public-bind-addr=", "--public-addr=", "--cluster-addr=$(ROOK_CLUSTER_ADDR)", "--fsid=",
            "--set-crush-location=", "--mon-lease=6",
        ]
        let configuration = try DaemonConfiguration(
            MonitorCommandLine(["-i", "a"] + words), environment: ["CEPH_CONF": "/dev/null"])
        #expect(configuration.warnings.count == 4)
        #expect(try configuration.address(.public_bind_addr) == nil)
        #expect(configuration.options.string("mon_lease") == "6.000000")
        #expect(throws: UsageError.self) {
            try DaemonConfiguration(
                MonitorCommandLine(["-i", "a", "--public-addr=nowhere"]),
                environment: ["CEPH_CONF": "/dev/null"])
        }
    }

    @Test func `option values can be queried`() throws {
        func answer(_ words: String...) throws -> String? {
            try DaemonConfiguration(
                MonitorCommandLine(["-i", "a", "--mon-data=/data/$id"] + words),
                environment: ["CEPH_CONF": "/dev/null"]
            ).requestedOutput
        }
        #expect(try answer("--show-config-value", "mon_data") == "/data/a")
        #expect(try answer("--show-config")?.contains("\nmon_data = /data/a\n") == true)
        #expect(throws: UsageError.self) { try answer("--show-config-value", "nonsense") }
    }

    @Test func `a new store needs no other map than its own`() throws {
        for words in [["--mkfs", "--inject-monmap", "map"], ["--inject-monmap", "map", "--mkfs"]] {
            guard case .makeStore = try MonitorCommandLine(words).task else {
                Issue.record("\(words) does not make a store")
                continue
            }
        }
    }

    @Test func `a mistyped option gets a suggestion`() {
        let error = #expect(throws: UsageError.self) { try MonitorCommandLine(["--public-adr", "::1"]) }
        #expect(error?.description == "unknown option --public-adr; did you mean --public-addr?")
    }

    @Test func `a renamed log file is reopened under its original name`() throws {
        let directory = try TemporaryDirectory()
        let path = "\(directory.path)/log"
        let file = try TextLogFile(path)
        #expect(!file.isRenamed)
        try FileManager.default.moveItem(atPath: path, toPath: "\(path).1")
        #expect(file.isRenamed)
        _ = try TextLogFile(path)
        #expect(file.isRenamed)
    }

    @Test(arguments: [["--fly"], ["-i"], ["stray"], ["--mon-data"], ["-n", "osd.1"], ["--check", "--mkfs"]])
    func `invalid arguments are rejected`(_ words: [String]) {
        #expect(throws: UsageError.self) { try MonitorCommandLine(words) }
    }

    @Test func `each channel of the cluster log has its file`() {
        let paths = ClusterLogSettings.channels(
            "default=/var/log/ceph/x.$channel.log cluster=/var/log/ceph/x.log")
        #expect(paths["cluster"] == "/var/log/ceph/x.log")
        #expect(paths["audit"] == "/var/log/ceph/x.audit.log")
    }

    @Test func `the arguments that all of Ceph's daemons share are understood`() throws {
        let line = try MonitorCommandLine([
            "--user", "a", "--log-to-stderr", "false", "--no-mon-config", "--log-to-file", "-M=map", "--bind",
            "10.0.0.1", "--no-config-file", "--",
        ])
        #expect(line.id == "a" && line.monMap == "map" && line.skipsDefaultFiles)
        #expect(
            line.options.map { "\($0.name)=\($0.value)" } == [
                "log_to_stderr=false", "log_to_file=true", "public_addr=10.0.0.1",
            ])
    }
}
