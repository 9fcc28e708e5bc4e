import CephEncoding
import FoundationEssentials
import Messenger
import NIOCore
import NIOPosix
import SystemPackage

/// Finds out why the configured monitors do not reply to a client.
struct MonitorDiagnosis: Sendable {
    let configuration: MonClientConfiguration
    let group: any EventLoopGroup

    /// Describes the state of each monitor. A silent monitor takes seconds, so all are asked at once.
    func lines() async -> [String] {
        // For HOST:PORT, the configuration has one entry for each protocol that the port might use.
        var monitors: [[EntityAddressVector]] = []
        for entry in configuration.monitors {
            if let index = monitors.firstIndex(where: { $0.first?.sockets == entry.sockets }) {
                monitors[index].append(entry)
            } else {
                monitors.append([entry])
            }
        }
        let tasks = monitors.map { entries in Task { await describe(entries) } }
        var lines: [String] = []
        for task in tasks { if let line = await task.value { lines.append(line) } }
        return lines
    }

    /// Describes one monitor from its reply to a ping at any of its entries, or else from a TCP connection attempt.
    private func describe(_ entries: [EntityAddressVector]) async -> String? {
        let pings = entries.map { entry in Task { await state(of: entry).map { "\(entry): \($0)" } } }
        var replies: [String] = []
        for ping in pings { if let reply = await ping.value { replies.append(reply) } }
        guard replies.isEmpty, let entry = entries.first else { return replies.first }
        return "\(entry): \(await reachability(of: entry))"
    }

    private func state(of monitor: EntityAddressVector) async -> String? {
        struct Pong: Decodable {
            struct Status: Decodable {
                var name: String
                var state: String
                var whyNoQuorum: String?
            }
            var monStatus: Status
        }
        guard let text = await MonitorPing(configuration).ask(monitor, group),
            let status = try? JSONDecoder.forReplies.decode(Pong.self, from: Data(text.utf8)).monStatus
        else { return nil }
        if let reason = status.whyNoQuorum { return "mon.\(status.name): \(reason)" }
        let isInQuorum = status.state == "leader" || status.state == "peon"
        return "mon.\(status.name) is "
            + (isInQuorum ? "in quorum, but busy" : "out of quorum (\(status.state))")
    }

    private func reachability(of monitor: EntityAddressVector) async -> String {
        var isRefused = false
        for target in monitor.addresses.compactMap({ try? $0.socketAddress() }) {
            do {
                let attempt = ClientBootstrap(group: group).connectTimeout(.seconds(2)).connect(to: target)
                // Closing fails if the peer has closed first, which does not make it unreachable.
                try await attempt.get().close(promise: nil)
            } catch {
                let code = (error as? IOError).map { Errno(rawValue: $0.errnoCode) }
                if code == .connectionRefused { isRefused = true }
                // Only a connection that was accepted can be reset.
                guard code == .connectionReset else { continue }
            }
            return "accepts connections, but is out of quorum or overloaded"
        }
        return isRefused
            ? "connection refused; the host is up, but no monitor is listening" : "host unreachable"
    }
}

extension EntityAddressVector {
    fileprivate var sockets: [CephEncoding.SocketAddress] { addresses.map(\.socket) }
}
