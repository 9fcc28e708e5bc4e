import ArgumentParser

@main
struct Monbench: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "monbench",
        abstract: "Benchmarks Ceph monitors: commits, failover, authentication and large osdmaps.",
        subcommands: [
            StoreBench.self, ClusterBench.self, CompareBench.self, LargeBench.self, TraceBench.self,
            ScanBench.self, LoginBench.self,
        ])
}
