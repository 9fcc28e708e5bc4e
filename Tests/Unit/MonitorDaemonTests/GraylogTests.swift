import CCompression
import CephCluster
import CephEncoding
import ConsensusTypes
import Foundation
import Glibc
import Monitor
import TestSupport
import Testing

@testable import MonitorDaemon

/// The fields are those that a Graylog server got from Ceph's monitor.
@Suite struct GraylogTests {
    /// A server on this host.
    private final class Server {
        let port: Int
        private let socket: Int32

        init() throws {
            socket = Glibc.socket(AF_INET, Int32(SOCK_DGRAM.rawValue), 0)
            var address = sockaddr_in()
            address.sin_family = sa_family_t(AF_INET)
            address.sin_addr.s_addr = INADDR_LOOPBACK.bigEndian
            var size = socklen_t(MemoryLayout<sockaddr_in>.size)
            var timeout = timeval(tv_sec: 300, tv_usec: 0)
            setsockopt(socket, SOL_SOCKET, SO_RCVTIMEO, &timeout, socklen_t(MemoryLayout<timeval>.size))
            let descriptor = socket
            let isBound = withUnsafeMutablePointer(to: &address) { pointer in
                pointer.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                    bind(descriptor, $0, size) == 0 && getsockname(descriptor, $0, &size) == 0
                }
            }
            port = Int(address.sin_port.bigEndian)
            try #require(isBound)
        }

        deinit { close(socket) }

        func next() throws -> [String: Any] {
            var bytes = [UInt8](repeating: 0, count: 65536)
            let count = recv(socket, &bytes, bytes.count, 0)
            try #require(count > 0, "no line came")
            var text = [UInt8](repeating: 0, count: 1 << 20)
            var size = uLong(text.count)
            try #require(uncompress(&text, &size, bytes, uLong(count)) == Z_OK)
            let object = try JSONSerialization.jsonObject(with: Data(text.prefix(Int(size))))
            return try #require(object as? [String: Any])
        }
    }

    @Test(arguments: ["127.0.0.1", "localhost"]) func `lines go to a Graylog server`(host: String) throws {
        let server = try Server()
        var options = MonitorOptions(monitor: .init(name: AuthEntityName(.mon, "a")))
        let port = "\(server.port)"
        for (name, value) in [
            ("log_to_file", "false"), ("mon_cluster_log_to_file", "false"), ("log_to_graylog", "true"),
            ("log_graylog_host", host), ("log_graylog_port", port),
            ("mon_cluster_log_to_graylog", "cluster=true"),
            ("mon_cluster_log_to_graylog_host", host), ("mon_cluster_log_to_graylog_port", port),
        ] { _ = try options.set(name, to: value, at: .override) }
        let log = FileLog(
            FileLog.Settings(options, toStandardError: false), graylog: Graylog(host: "vm", fsid: "1-2"))
        log.write(0, .mon, "hello", at: UTime(seconds: 7, nanoseconds: 1_002_000))
        let line = try server.next()
        #expect(line["short_message"] as? String == "hello" && line["timestamp"] as? Double == 7.001002)
        #expect(line["version"] as? String == "1.1" && line["host"] as? String == "vm")
        #expect(line["_app"] as? String == "ceph" && line["_fsid"] as? String == "1-2")
        #expect(line["_logger"] as? String == "dlog" && line["_subsys_name"] as? String == "mon")
        #expect(line["_level"] as? Int == 0 && line["_thread"] is Int)

        let entries = [LogChannel.audit, LogChannel.cluster].map { channel in
            LogEntry(
                name: AuthEntityName(.client, "admin"), rank: EntityName(.client, -1), sequence: 3,
                priority: .warn, message: "of \(channel)", channel: channel)
        }
        log.writeCluster(entries)
        let news = try server.next()
        #expect(news["short_message"] as? String == "of cluster" && news["name"] as? String == "client.admin")
        #expect(
            news["_who"] as? String == #"{"type":"client","num":18446744073709551615}{"addrvec":[]}"#)
        #expect(news["_seq"] as? Int == 3 && news["_prio"] as? String == "warn")
        #expect(news["_channel"] as? String == "cluster" && news["_logger"] as? String == "mon")
    }
}
