import ArgumentParser
import BuildIdentity
import CTCMalloc  // the daemon's allocator
import Monitor

@main
struct Monbench: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "monbench",
        abstract: "Benchmarks Ceph monitors and their disks.",
        version: "monbench \(BuildIdentity.description)",
        subcommands: [DiskBench.self, StoreBench.self, ClusterBench.self, CompareBench.self],
        groupedSubcommands: [
            CommandGroup(
                name: "Developers'",
                subcommands: [
                    FleetBench.self, LargeBench.self, TraceBench.self, ScanBench.self, LoginBench.self,
                ])
        ])
}

struct BenchError: Error, CustomStringConvertible {
    let description: String
    init(_ description: String) { self.description = description }
}
