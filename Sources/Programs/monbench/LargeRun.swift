import ByteText
import CephCommon
import CephPlacement
import FoundationEssentials
import Messenger
import NIOCore

/// The steps of `monbench large`, and their results.
struct LargeRun {
    struct Measurement: Encodable {
        /// The identifier in JSON output, which scripts depend on.
        let name: String
        let title: String
        let unit: String
        let value: Double
    }

    private static let queries = ["osd dump", "osd tree", "osd ls", "report", "status"]
    private static let rounds = 11

    private let client: MonClient
    private let process: MonitorProcess?
    private(set) var measurements: [Measurement] = []
    private var isFlagSet = false

    init(client: MonClient, process: MonitorProcess?) { (self.client, self.process) = (client, process) }

    private mutating func record(_ value: Double, _ unit: String = "ms", title: String, name: String? = nil) {
        measurements.append(Measurement(name: name ?? title, title: title, unit: unit, value: value))
    }

    private static func send(
        _ client: MonClient, _ json: String, input: ByteBuffer = ByteBuffer()
    ) async throws -> MonClientReply {
        let reply = try await client.command(json, input: input)
        guard reply.code == 0 else { throw BenchError("\(json): \(reply.status) (\(reply.code))") }
        return reply
    }

    private struct Statistics: Decodable {
        let numOsds: Int
        let epoch: UInt32
    }

    private func statistics() async throws -> Statistics {
        try await Self.send(client, #"{"prefix":"osd stat","format":"json"}"#)
            .decoded(as: Statistics.self, command: "osd stat")
    }

    func osdCount() async throws -> Int { try await statistics().numOsds }
    func epoch() async throws -> UInt32 { try await statistics().epoch }

    /// Creates OSDs as `ceph-volume` does, then installs a CRUSH map that contains them.
    mutating func createOSDs(_ count: Int32, by clients: [MonClient]) async throws {
        let shares = clients.indices.map { index in
            Int(count) / clients.count + (index < Int(count) % clients.count ? 1 : 0)
        }
        let duration = try await ContinuousClock().measure {
            try await withThrowingTaskGroup(of: Void.self) { group in
                for (client, share) in zip(clients, shares) {
                    group.addTask {
                        for _ in 0..<share {
                            _ = try await Self.send(client, #"{"prefix":"osd new","uuid":"\#(UUID())"}"#)
                        }
                    }
                }
                try await group.waitForAll()
            }
        }
        record(
            duration.milliseconds / 1000, "s", title: "osd new for all OSDs", name: "osd new, all \(count)")
        let crush = try CrushMap(text: LargeCrush(osds: count).text)
        _ = try await Self.send(client, #"{"prefix":"osd setcrushmap"}"#, input: crush.encoded())
    }

    /// Commits a new osdmap epoch, which invalidates cached replies.
    private mutating func newEpoch() async throws {
        isFlagSet.toggle()
        _ = try await Self.send(client, #"{"prefix":"osd \#(isFlagSet ? "set" : "unset")","key":"noout"}"#)
    }

    mutating func timeReplies() async throws {
        for query in Self.queries {
            var times: [Double] = []
            for _ in 0..<Self.rounds {
                try await newEpoch()
                let began = ContinuousClock.now
                _ = try await Self.send(client, #"{"prefix":"\#(query)","format":"json"}"#)
                times.append((ContinuousClock.now - began).milliseconds)
            }
            record(times.median, title: "\(query) -f json")
        }
    }

    /// Measures commit latency on an idle monitor, and while `other` runs `osd dump` in a loop.
    mutating func timeCommits(competingWith other: MonClient) async throws {
        record(try await commit(), title: "commit latency", name: "another client's commit")
        let dumping = Task {
            while !Task.isCancelled {
                _ = try await Self.send(other, #"{"prefix":"osd dump","format":"json"}"#)
            }
        }
        let meanwhile = try await commit()
        dumping.cancel()
        _ = await dumping.result
        record(
            meanwhile, title: "commit latency during osd dump",
            name: "another client's commit, during osd dumps")
    }

    private func commit() async throws -> Double {
        try await ClusterLoad(ClusterLoad.Plan(commands: 200)).run([client]).percentile(50)
    }

    /// Measures the time from an osdmap change until every subscriber has the new epoch.
    mutating func timePublishing(to subscribers: MapSubscribers) async throws {
        try await newEpoch()
        var next = try await epoch()
        await subscribers.wait(for: next)
        let before = process?.cpuMilliseconds
        var times: [Double] = []
        for _ in 0..<Self.rounds {
            next += 1
            let began = ContinuousClock.now
            try await newEpoch()
            await subscribers.wait(for: next)
            times.append((ContinuousClock.now - began).milliseconds)
            // ceph-mon delays a proposal that closely follows the previous one.
            try await Task.sleep(for: .seconds(1))
        }
        record(
            times.median, title: "osd set noout, until \(subscribers.count) subscribers have the map",
            name: "osd set noout, to the last of \(subscribers.count) clients")
        guard let before, let after = process?.cpuMilliseconds else { return }
        record(
            (after - before) / Double(Self.rounds), title: "CPU time per osd set noout",
            name: "CPU time of each")
    }

    mutating func recordPeakMemory() {
        if let peak = process?.peakMegabytes { record(peak, "MB", title: "peak memory", name: "most memory") }
    }

    var text: String {
        let width = measurements.map(\.title.count).max() ?? 0
        return measurements.map {
            "\($0.title.leftAligned(width + 2))\($0.value.fixed(2, width: 10)) \($0.unit)"
        }
        .joined(separator: "\n")
    }
}

extension Duration {
    fileprivate var milliseconds: Double {
        Double(components.seconds) * 1000 + Double(components.attoseconds) / 1e15
    }
}

extension [Double] {
    fileprivate var median: Double { isEmpty ? 0 : sorted()[count / 2] }
}
