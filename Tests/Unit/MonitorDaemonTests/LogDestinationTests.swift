import CephCluster
import CephEncoding
import Foundation
import Glibc
import Monitor
import TestSupport
import Testing

@testable import MonitorDaemon

/// Tests the destinations of the daemon log and the cluster log.
@Suite struct LogDestinationTests {
    private let directory: TemporaryDirectory
    private var options: MonitorOptions

    init() throws {
        directory = try TemporaryDirectory()
        options = MonitorOptions(monitor: .init(name: AuthEntityName(.mon, "a")))
        try set("log_file", "\(directory.path)/own")
        try set("mon_cluster_log_file", "\(directory.path)/$channel")
    }

    private mutating func set(_ name: String, _ value: String) throws {
        _ = try options.set(name, to: value, at: .override)
    }

    private func text(_ name: String) -> String {
        (try? String(contentsOfFile: "\(directory.path)/\(name)", encoding: .utf8)) ?? ""
    }

    private func entry(_ priority: ClogType, _ text: String) -> LogEntry {
        LogEntry(
            name: AuthEntityName(.mon, "a"), rank: EntityName(.mon, 0), priority: priority, message: text,
            channel: LogChannel.cluster)
    }

    @Test(arguments: [(7, "mon_cluster_log_file_level"), (8, "mon_cluster_log_level")])
    mutating func `the level of the cluster log is the option that the point release has`(
        point: Int, name: String
    ) throws {
        options.release = .quincy
        options.pointRelease = point
        #expect(options.table.option(named: name) != nil)
        try set(name, "warn")
        let route = ClusterLogSettings(options).route(LogChannel.cluster)
        #expect(route.takes(entry(.warn, "")) && !route.takes(entry(.info, "")))
    }

    @Test mutating func `a running monitor's log goes where its options say`() throws {
        try set("log_to_file", "false")
        try set("mon_cluster_log_to_file", "false")
        let log = FileLog(FileLog.Settings(options, toStandardError: false))
        log.adopt(options)
        log.note("unseen")
        log.writeCluster([entry(.info, "unseen")])
        try set("log_to_file", "true")
        try set("mon_cluster_log_to_file", "true")
        try set("mon_cluster_log_file_level", "warn")
        log.adopt(options)
        log.note("seen")
        log.writeCluster([entry(.info, "too little"), entry(.warn, "much")])
        #expect(text("own").hasSuffix(" seen\n") && !text("own").contains("unseen"))
        #expect(text("cluster").contains("much") && text("cluster").split(separator: "\n").count == 1)
        try set("log_to_file", "false")
        log.adopt(options)
        log.note("later")
        #expect(!text("own").contains("later"))
    }

    @Test func `log files are readable by log collectors`() async {
        // The umask applies to the entire process, and would change the files of other tests.
        await #expect(processExitsWith: .success) {
            umask(0o077)
            let directory = try TemporaryDirectory()
            _ = try TextLogFile("\(directory.path)/log")
            try Files.write("7\n", toPublic: "\(directory.path)/pid")
            for name in ["log", "pid"] {
                let attributes = try FileManager.default.attributesOfItem(atPath: "\(directory.path)/\(name)")
                #expect((attributes[.posixPermissions] as? NSNumber)?.intValue == 0o644, "\(name)")
            }
        }
    }

    @Test mutating func `lines go to syslog if the options say so`() throws {
        let path = "\(directory.path)/dev-log"
        let socket = Glibc.socket(AF_UNIX, Int32(SOCK_DGRAM.rawValue), 0)
        defer { close(socket) }
        var address = sockaddr_un()
        address.sun_family = sa_family_t(AF_UNIX)
        withUnsafeMutableBytes(of: &address.sun_path) { $0.copyBytes(from: path.utf8) }
        let bound = withUnsafePointer(to: address) {
            $0.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                bind(socket, $0, socklen_t(MemoryLayout<sockaddr_un>.size))
            }
        }
        try #require(bound == 0)
        func next() -> String {
            var bytes = [UInt8](repeating: 0, count: 1000)
            let count = recv(socket, &bytes, bytes.count, Int32(MSG_DONTWAIT))
            return String(decoding: bytes.prefix(max(0, count)), as: UTF8.self)
        }
        try set("log_to_syslog", "true")
        try set("mon_cluster_log_to_syslog", "default=false cluster=true")
        try set("mon_cluster_log_to_syslog_facility", "local3")
        let log = FileLog(FileLog.Settings(options, toStandardError: false), syslog: Syslog(path: path))
        log.note("one")
        let own = next()
        #expect(own.hasPrefix("<13>") && own.hasSuffix("ceph-mon[\(getpid())]: one"))
        log.writeCluster([entry(.error, "two")])
        let cluster = next()
        #expect(cluster.hasPrefix("<155>") && cluster.hasSuffix("mon.a mon.0 0 : two"))
        log.adopt(options)
        try set("clog_to_syslog", "true")
        log.adopt(options)
        log.writeOwn(entry(.debug, "too little"))
        log.writeOwn(entry(.warn, "three"))
        let direct = next()
        #expect(direct.hasPrefix("<28>") && direct.hasSuffix(" : three"))
    }
}
