import CephCommands
import CephEncoding
import CephPlacement
import NIOCore
import TestClusters
import Testing

@testable import MonitorServices

/// A small cluster that takes each command as one line, such as `osd pool create pool=p pg_num=4`.
///
/// A value is a number, `true`, a list in brackets, or text.
struct OSDMapConsole {
    let cluster: OSDCluster
    var monitor: StubMonitor { cluster.monitor }
    var map: OSDMap { cluster.map }
    var service: OSDMapService { monitor.services.osdMaps }

    /// Each pool has four PGs, and the pools are numbered from 1.
    init(
        osds: Int32 = 0, pools: [String] = [], settings: [String: String] = [:],
        release: CephRelease = .unknown
    ) throws {
        cluster = try OSDCluster(osds: osds, settings: settings, release: release)
        for pool in pools { try run("osd pool create pool=\(pool) pg_num=4") }
    }

    func pool(_ name: String) throws -> PGPool { try monitor.pool(name) }
    func wait(_ seconds: Int) throws { try cluster.environment.advance(by: .seconds(seconds)) }

    func ask(_ line: String, input: ByteBuffer = ByteBuffer()) throws -> CommandReply {
        let words = line.split(separator: " ")
        let prefix = words.prefix { !$0.contains("=") }
        var arguments: [String: CommandValue] = [:]
        for word in words.dropFirst(prefix.count) {
            let name = String(word.prefix { $0 != "=" })
            arguments[name] = Self.value(String(word.dropFirst(name.count + 1)), of: name)
        }
        return try monitor.ask(prefix.joined(separator: " "), arguments, input: input)
    }

    /// Runs commands that have to succeed.
    func run(_ lines: String..., at location: SourceLocation = #_sourceLocation) throws {
        for line in lines {
            let reply = try ask(line)
            try #require(reply.code == 0, "\(line): \(reply.status)", sourceLocation: location)
        }
    }

    func output(_ line: String) throws -> String { String(buffer: try ask(line).output) }

    /// Expects success with exactly this status.
    func accepts(
        _ line: String, _ status: String, input: ByteBuffer = ByteBuffer(),
        at location: SourceLocation = #_sourceLocation
    ) throws {
        let reply = try ask(line, input: input)
        #expect(reply.code == 0, "\(line)", sourceLocation: location)
        #expect(reply.status == status, "\(line)", sourceLocation: location)
    }

    /// Expects success with exactly this status, and no new epoch.
    func ignores(
        _ line: String, _ status: String, input: ByteBuffer = ByteBuffer(),
        at location: SourceLocation = #_sourceLocation
    ) throws {
        let epoch = map.epoch
        try accepts(line, status, input: input, at: location)
        #expect(map.epoch == epoch, "\(line)", sourceLocation: location)
    }

    /// Expects an error whose status contains the reason, and no new epoch.
    func refuses(
        _ line: String, _ error: ErrorNumber, _ reason: String, input: ByteBuffer = ByteBuffer(),
        at location: SourceLocation = #_sourceLocation
    ) throws {
        let epoch = map.epoch
        let reply = try ask(line, input: input)
        #expect(reply.code == -error.rawValue, "\(line): \(reply.status)", sourceLocation: location)
        #expect(reply.status.contains(reason), "\(line): \(reply.status)", sourceLocation: location)
        #expect(map.epoch == epoch, "\(line)", sourceLocation: location)
    }

    private static func value(_ text: String, of name: String) -> CommandValue {
        if ["val", "pgid", "format", "weights"].contains(name) { return .string(text) }
        if text.hasPrefix("[") {
            let items = text.dropFirst().dropLast().split(separator: ",").map(String.init)
            if name == "id" { return .ints(items.compactMap { Int64($0) }) }
            return name == "weight" ? .floats(items.compactMap { Double($0) }) : .strings(items)
        }
        if text == "true" { return .bool(true) }
        if let number = Int64(text) { return .int(number) }
        return Double(text).map(CommandValue.float) ?? .string(text)
    }
}
