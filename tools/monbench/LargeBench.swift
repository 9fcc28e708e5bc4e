import ArgumentParser
import Foundation
import Messenger
import NIOPosix

/// A monitor of thousands of OSDs, ours or Ceph's.
struct LargeBench: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "large",
        abstract: "Creates thousands of OSDs and measures the load on the monitors.",
        discussion: """
            Times large replies, publishing an epoch to many clients, and other clients' latency meanwhile. \
            Use a throwaway cluster: it must have no OSDs, and the new OSDs are not removed.

              monbench large test/ceph.conf --pid-file test/mon.a.pid -f json
            """)

    @Argument(help: "The cluster's ceph.conf.")
    var conf: String

    @OptionGroup var login: Login

    @Option(help: "Number of OSDs to create.")
    var osds: Int32 = 10_000

    @Option(help: "Concurrent clients that create OSDs.")
    var clients = 64

    @Option(help: "Clients subscribed to the osdmap.")
    var subscribers = 1000

    @Option(help: "The leader's pid file, to measure its memory and CPU time.")
    var pidFile: String?

    @Option(name: .shortAndLong, help: "Output format: plain or json.")
    var format = BenchFormat.plain

    func validate() throws {
        guard (1...20_000).contains(osds), (1...1000).contains(clients), (1...10_000).contains(subscribers)
        else {
            throw ValidationError(
                "--osds takes 1 to 20000, --clients 1 to 1000, --subscribers 1 to 10000")
        }
    }

    func run() async throws {
        let group = MultiThreadedEventLoopGroup(numberOfThreads: 2)
        let target = try await login.target(conf, group)
        let process = try pidFile.map { try MonitorProcess(pidFile: $0) }
        var run = LargeRun(client: try await MonClient.connected(target, group), process: process)
        guard try await run.osdCount() == 0 else {
            throw BenchError("the cluster already has OSDs; run this benchmark on an empty test cluster")
        }
        var makers: [MonClient] = []
        for _ in 0..<clients { makers.append(try await MonClient.connected(target, group)) }
        try await run.makeOSDs(osds, by: makers)
        for maker in makers { await maker.shutdown() }
        try await run.timeAnswers()
        let other = try await MonClient.connected(target, group)
        try await run.timeOthers(other)
        let waiting = try await MapSubscribers(subscribers, of: target, from: run.epoch() + 1, group)
        try await run.timeNews(to: waiting)
        run.noteMemory()
        print(format == .json ? try run.json() : run.text)
        // The connections end with the process.
    }
}
