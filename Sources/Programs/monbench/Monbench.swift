import ArgumentParser
import CTCMalloc  // the daemon's allocator
import Monitor
import MonitorServices

@main
struct Monbench: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "monbench",
        abstract: "Benchmarks Ceph monitors: commits, failover, authentication and large clusters.",
        version: "monbench \(MonitorVersion.own)",
        subcommands: [
            StoreBench.self, ClusterBench.self, CompareBench.self, FleetBench.self, LargeBench.self,
            TraceBench.self,
            ScanBench.self, LoginBench.self,
        ])
}
