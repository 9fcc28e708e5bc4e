import CephTypes
import Foundation
import Messenger
import MonitorHarness
import NIOCore

/// The steps of `monbench large`, and what each has given.
struct LargeRun {
    struct Measurement {
        let name: String
        let unit: String
        let value: Double
    }

    private static let answers = ["osd dump", "osd tree", "osd ls", "report", "status"]
    private static let rounds = 11

    private let client: MonClient
    private let process: MonitorProcess?
    private(set) var measurements: [Measurement] = []
    private var isFlagSet = false

    init(client: MonClient, process: MonitorProcess?) { (self.client, self.process) = (client, process) }

    private mutating func note(_ name: String, _ value: Double, _ unit: String = "ms") {
        measurements.append(Measurement(name: name, unit: unit, value: value))
    }

    private static func ask(
        _ client: MonClient, _ json: String, input: ByteBuffer = ByteBuffer()
    ) async throws -> MonClientReply {
        let reply = try await client.command(json, input: input)
        guard reply.code == 0 else { throw BenchError("\(json): \(reply.status) (\(reply.code))") }
        return reply
    }

    private func statistics() async throws -> [String: Any] {
        let reply = try await Self.ask(client, #"{"prefix":"osd stat","format":"json"}"#)
        let object = try JSONSerialization.jsonObject(with: Data(reply.output.readableBytesView))
        guard let fields = object as? [String: Any] else {
            throw BenchError("the reply to osd stat is not a JSON object")
        }
        return fields
    }

    func osdCount() async throws -> Int { try await statistics()["num_osds"] as? Int ?? 0 }
    func epoch() async throws -> UInt32 { try await statistics()["epoch"] as? UInt32 ?? 0 }

    /// Makes OSDs as `ceph-volume` does, then the CRUSH map that holds them.
    mutating func makeOSDs(_ count: Int32, by clients: [MonClient]) async throws {
        let shares = clients.indices.map { index in
            Int(count) / clients.count + (index < Int(count) % clients.count ? 1 : 0)
        }
        let duration = try await ContinuousClock().measure {
            try await withThrowingTaskGroup(of: Void.self) { group in
                for (client, share) in zip(clients, shares) {
                    group.addTask {
                        for _ in 0..<share {
                            _ = try await Self.ask(client, #"{"prefix":"osd new","uuid":"\#(UUID())"}"#)
                        }
                    }
                }
                try await group.waitForAll()
            }
        }
        note("osd new, all \(count)", duration.milliseconds / 1000, "s")
        let crush = try CrushMap(text: LargeCrush(osds: count).text)
        _ = try await Self.ask(client, #"{"prefix":"osd setcrushmap"}"#, input: crush.encoded())
    }

    /// A new epoch, so that no answer of the last one is of use.
    private mutating func change() async throws {
        isFlagSet.toggle()
        _ = try await Self.ask(client, #"{"prefix":"osd \#(isFlagSet ? "set" : "unset")","key":"noout"}"#)
    }

    mutating func timeAnswers() async throws {
        for answer in Self.answers {
            var times: [Double] = []
            for _ in 0..<Self.rounds {
                try await change()
                let began = ContinuousClock.now
                _ = try await Self.ask(client, #"{"prefix":"\#(answer)","format":"json"}"#)
                times.append((ContinuousClock.now - began).milliseconds)
            }
            note("\(answer) -f json", times.median)
        }
    }

    /// How long a client waits for its commit, alone and while `other` asks for one long answer after the other.
    mutating func timeOthers(_ other: MonClient) async throws {
        note("another client's commit", try await commit())
        let asking = Task {
            while !Task.isCancelled {
                _ = try await Self.ask(other, #"{"prefix":"osd dump","format":"json"}"#)
            }
        }
        let meanwhile = try await commit()
        asking.cancel()
        _ = await asking.result
        note("another client's commit, during osd dumps", meanwhile)
    }

    private func commit() async throws -> Double {
        try await ClusterLoad(ClusterLoad.Plan(commands: 200)).run([client]).percentile(50)
    }

    /// From a command to the last client that has its epoch.
    mutating func timeNews(to subscribers: MapSubscribers) async throws {
        try await change()
        var next = try await epoch()
        await subscribers.wait(for: next)
        let before = process?.processorMilliseconds
        var times: [Double] = []
        for _ in 0..<Self.rounds {
            next += 1
            let began = ContinuousClock.now
            try await change()
            await subscribers.wait(for: next)
            times.append((ContinuousClock.now - began).milliseconds)
            // Ceph's monitor waits for more changes when one follows at once.
            try await Task.sleep(for: .seconds(1))
        }
        note("osd set noout, to the last of \(subscribers.count) clients", times.median)
        guard let before, let after = process?.processorMilliseconds else { return }
        note("CPU time of each", (after - before) / Double(Self.rounds))
    }

    mutating func noteMemory() {
        if let peak = process?.peakMegabytes { note("most memory", peak, "MB") }
    }

    var text: String {
        let width = measurements.map(\.name.count).max() ?? 0
        return measurements.map { measurement in
            let name = measurement.name.padding(toLength: width + 2, withPad: " ", startingAt: 0)
            return name + String(format: "%10.2f ", measurement.value) + measurement.unit
        }.joined(separator: "\n")
    }

    func json() throws -> String {
        let rows = measurements.map {
            ["name": $0.name, "value": $0.value, "unit": $0.unit] as [String: Any]
        }
        let data = try JSONSerialization.data(withJSONObject: rows, options: [.prettyPrinted, .sortedKeys])
        return String(decoding: data, as: UTF8.self)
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
