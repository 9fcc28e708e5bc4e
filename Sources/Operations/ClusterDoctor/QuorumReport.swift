import CephCluster
import CephEncoding
import FoundationEssentials
import Messenger
import NIOCore

/// The monitors' health checks and the recent cluster log, as a quorum reports them.
struct QuorumReport: Sendable {
    struct Check: Decodable, Sendable {
        struct Line: Decodable, Sendable { let message: String }
        let severity: String
        let summary: Line
        let detail: [Line]?

        var isError: Bool { severity == "HEALTH_ERR" }
        var details: [String] { (detail ?? []).map(\.message) }
    }

    private struct Health: Decodable { let checks: [String: Check] }

    private struct LogLine: Decodable, Sendable {
        let name: String, stamp: String, priority: String, message: String
    }

    /// The age in seconds up to which a line of the cluster log counts as recent.
    private static let recent = 900.0

    /// The checks whose codes start with `MON_`, sorted by code.
    let checks: [(code: String, check: Check)]
    private let log: [LogLine]

    /// Fails if `health` is no reply to `health detail`.
    /// - Parameter now: this host's time, in seconds since 1970.
    init?(health: Data, log: Data, now: Double) {
        guard let all = try? JSONDecoder().decode(Health.self, from: health).checks else { return nil }
        checks = all.filter { $0.key.hasPrefix("MON_") }.sorted { $0.key < $1.key }.map { ($0, $1) }
        let format = Date.ISO8601FormatStyle(includingFractionalSeconds: true)
        self.log = ((try? JSONDecoder().decode([LogLine].self, from: log)) ?? []).filter { line in
            let time = try? Date(line.stamp, strategy: format).timeIntervalSince1970
            return line.name.hasPrefix("mon.") && time ?? now > now - Self.recent
        }
    }

    /// Asks the members of a quorum with the client's key and with the `mon.` key, because either may be broken.
    /// Takes up to four seconds.
    static func ask(_ members: [MemberList.Member], from host: HostFacts) async -> QuorumReport? {
        let deadline = ContinuousClock.now + .milliseconds(3800)
        let addresses = members.compactMap(\.addresses.first)
        guard !addresses.isEmpty else { return nil }
        let reports = await [host.client, host.monitorClient].compactMap(\.self).mapConcurrently { identity in
            await SessionHunt(addresses, identity, until: deadline) { client -> QuorumReport? in
                let health = try await client.command(
                    #"{"prefix":"health","detail":"detail","format":"json"}"#)
                let log = try await client.command(#"{"prefix":"log last","num":200,"format":"json"}"#)
                return QuorumReport(
                    health: Data(health.output.readableBytesView), log: Data(log.output.readableBytesView),
                    now: UTime.now.inSeconds)
            }.value ?? nil
        }
        return reports.lazy.compactMap(\.self).first
    }

    /// The monitors' last warnings and errors in the cluster log, and their lines about the monitors with these names.
    func complaints(about names: [String]) -> [String] {
        let lines = log.filter { line in
            // The present health and quorum are known, and a part of their history would mislead.
            let history = ["Health check ", "Health detail: ", "overall HEALTH", " is new leader, "]
            guard !history.contains(where: line.message.contains) else { return false }
            let words = Set(line.message.split { " ,;:()".contains($0) }.map(String.init))
            return line.priority != "[INF]"
                || names.contains { words.contains($0) || words.contains("mon.\($0)") }
        }
        return lines.lastDistinct(6, by: \.message).map {
            "\($0.stamp) \($0.name) \($0.priority) \($0.message.prefix(400))"
        }
    }
}

extension Array {
    /// The last `count` elements, after dropping each whose key a later element repeats.
    func lastDistinct(_ count: Int, by key: (Element) -> some Hashable) -> [Element] {
        var seen: Set<AnyHashable> = []
        return reversed().filter { seen.insert(key($0)).inserted }.prefix(count).reversed()
    }
}
