import ArgumentParser
import BuildIdentity
import CTCMalloc  // the daemon's allocator
import Monitor

@main
struct Monbench: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "monbench",
        abstract: "Benchmarks Ceph monitors: commits, failover, authentication and large clusters.",
        version: "monbench \(BuildIdentity.description)",
        subcommands: [
            StoreBench.self, ClusterBench.self, CompareBench.self, FleetBench.self, LargeBench.self,
            TraceBench.self,
            ScanBench.self, LoginBench.self,
        ])
}
