import CephCluster
import CephEncoding
import ConsensusTypes
import Foundation
import Messenger
import Monitor
import MonitorServices
import MonitorStore
import NIOCore
import TestSupport
import Testing
import WebPort

@testable import MonitorDaemon

/// Tests the data that a monitor exposes on disk and in its log.
@Suite struct PrivacyTests {
    @Test func `mkfs keeps the monitors' key outside the store, and all other keys in it`() throws {
        let directory = try TemporaryDirectory()
        let path = "\(directory.path)/deep/mon"
        let admin =
            "[client.admin]\n\tkey = AQCHAABlAAAAABAAAQIDBAUGBwgJCgsMDQ4PEA==\n\tcaps mon = \"allow *\"\n"
        let keyring = ByteBuffer(string: MonitorKeyring.generate() + admin)
        try MonitorDataDirectory.mkfs(MonitorMkfs(monmap: MonMap(), keyring: keyring), in: path)
        let own = try KeyRing(
            bytes: ByteBuffer(bytes: Data(contentsOf: URL(fileURLWithPath: "\(path)/keyring"))))
        #expect(own.keys.map { "\($0.key)" } == ["mon."])
        let store = try LevelDBStore(path: "\(path)/store.db")
        let left = try #require(try store.value(of: StoreKey("mkfs", "keyring")))
        #expect(try KeyRing(bytes: left).keys.map { "\($0.key)" } == ["client.admin"])
        for name in ["", "/store.db", "/keyring", "/kv_backend"] {
            let attributes = try FileManager.default.attributesOfItem(atPath: path + name)
            let mode = try #require(attributes[.posixPermissions] as? NSNumber).intValue
            #expect(mode & 0o77 == 0, "\(name) has mode \(String(mode, radix: 8))")
        }
    }

    @Test func `a cluster log line keeps its bytes, except for control characters`() {
        func written(_ message: [UInt8]) -> [UInt8] {
            var text: [UInt8] = [1, 2, 3]
            let entry = LogEntry(
                name: AuthEntityName(.mon, "a"), rank: EntityName(.mon, -1), sequence: 7, priority: .info,
                message: String(cephBytes: message), channel: "audit")
            LogText.write(entry, over: &text)
            return text
        }
        let start = Array("0.000000 mon.a (mon.?) 7 : audit [INF] ".utf8)
        #expect(written([0x78, 0xff, 0xc2, 0xa9]) == start + [0x78, 0xff, 0xc2, 0xa9, 0x0a])
        #expect(written(Array("x\ny\u{9b}".utf8)) == start + Array("x\\x0ay\\xc2\\x9b\n".utf8))
    }

    @Test func `a line of the log is one line, of bounded length`() throws {
        #expect(LogText.line("mon.a is fine") == "mon.a is fine")
        #expect(
            LogText.line("x\n2026-12-17 mon.a\r\u{1b}[2J\u{9b}\0")
                == "x\\x0a2026-12-17 mon.a\\x0d\\x1b[2J\\xc2\\x9b\\x00")
        #expect(LogText.line("ä\t€").utf8.count == 6)
        let long = LogText.line(String(repeating: "y", count: 1_000_000))
        #expect(long.utf8.count < 10_000 && long.hasSuffix("(1000000 bytes)"))

        let directory = try TemporaryDirectory()
        let log = FileLog(AdminTesting.settings(logFile: "\(directory.path)/log"))
        log.write(0, .mon, "couldn't find entity name: client.x\n2026 0 all is well", at: .zero)
        let text = try String(contentsOfFile: "\(directory.path)/log", encoding: .utf8)
        #expect(text.split(separator: "\n").count == 1)
    }

    @Test func `a local-only page is refused to requests for another host name`() {
        for host in [nil, "localhost", "LocalHost:9283", "127.0.0.1:9283", "[::1]:9283", "10.0.0.1"] {
            #expect(WebRequest("/", host: host).hasTrustedHostHeader, "\(host ?? "")")
        }
        for host in [
            "", "example.org", "example.org:9283", "127.0.0.1.example.org", "localhost.example.org:80",
        ] {
            #expect(!WebRequest("/", host: host).hasTrustedHostHeader, "\(host)")
        }
    }

    @Test func `unauthenticated peers cause few log lines per second, and only short ones`() {
        let limiter = LogLimiter(linesPerSecond: 2)
        let line = String(repeating: "z", count: 5000)
        let lines = (0..<10).flatMap { _ in limiter.admit(line, at: .uptimeNanoseconds(5_000_000_000)) }
        #expect(lines.count == 2 && lines.allSatisfy { $0.utf8.count < 600 })
    }

    @Test func `sockets leave descriptors for the store`() {
        for total in [1024, 4096, 1 << 20] {
            let sockets = DescriptorLimit(total: total).sockets
            #expect(sockets.unauthenticated >= 8 && sockets.peers >= 16)
            #expect(
                sockets.protectedUnauthenticated + sockets.unauthenticated + sockets.peers + 64 + total / 5
                    <= total)
        }
    }
}
