import ArgumentParser
import Messenger
import NIOPosix

/// `monbench large`: measures a monitor whose osdmap has thousands of OSDs.
struct LargeBench: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "large",
        abstract: "Creates thousands of OSDs and measures the load on the monitors.",
        discussion: """
            Times large replies, commits during them, and publishing an epoch to many clients. \
            Use a throwaway cluster: it must have no OSDs, and the new OSDs are not removed.

              monbench large test/ceph.conf --pid-file test/mon.a.pid -f json
            """)

    @Argument(help: "The cluster's ceph.conf.")
    var conf: String

    @OptionGroup var credentials: Credentials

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
        let target = try await credentials.target(conf, group)
        let process = try pidFile.map { try MonitorProcess(pidFile: $0) }
        var run = LargeRun(client: try await MonClient.connected(target, group), process: process)
        guard try await run.osdCount() == 0 else {
            throw BenchError("the cluster already has OSDs; run this benchmark on an empty test cluster")
        }
        var creators: [MonClient] = []
        for _ in 0..<clients { creators.append(try await MonClient.connected(target, group)) }
        try await run.createOSDs(osds, by: creators)
        for creator in creators { await creator.shutdown() }
        try await run.timeReplies()
        let other = try await MonClient.connected(target, group)
        try await run.timeCommits(competingWith: other)
        let waiting = try await MapSubscribers(subscribers, of: target, from: run.epoch() + 1, group)
        try await run.timePublishing(to: waiting)
        run.recordPeakMemory()
        print(format == .json ? try jsonText(run.measurements) : run.text)
        // Exiting closes the remaining connections.
    }
}
