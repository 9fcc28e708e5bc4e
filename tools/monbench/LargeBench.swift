import ArgumentParser
import Foundation
import Messenger
import NIOPosix

/// A monitor of thousands of OSDs, ours or Ceph's.
struct LargeBench: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "large",
        abstract: "Makes thousands of OSDs, and times what they cost the cluster's monitors.",
        discussion: """
            Long answers after a change, an epoch that many clients must hear of, and how long others wait meanwhile. \
            Only for a cluster that was made for this: it must have no OSD yet, and keeps those that are made.

              monbench large test/ceph.conf --pid-file test/mon.a.pid -f json
            """)

    @Argument(help: "The cluster's ceph.conf.")
    var conf: String

    @OptionGroup var login: Login

    @Option(help: "OSDs to make.")
    var osds: Int32 = 10_000

    @Option(help: "Clients that make them at the same time.")
    var clients = 64

    @Option(help: "Clients that wait for each new OSD map.")
    var subscribers = 1000

    @Option(help: "The leader's, for its memory and processor time.")
    var pidFile: String?

    @Option(name: .shortAndLong, help: "plain, or json.")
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
            throw BenchError("the cluster has OSDs: this is for a cluster that was made for it")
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
