import ArgumentParser

/// The kinds of load on a store.
enum Workload: String, Codable, CaseIterable, ExpressibleByArgument {
    /// Config keys of one size.
    case keys
    /// Osdmap epochs and log batches.
    case monitor
}

/// A load on a store of its own, which runs in rounds so that several loads and disks can take turns.
protocol StoreLoad: AnyObject {
    /// The size of a value, or of a full osdmap.
    var valueSize: Int { get }
    var results: [BenchResult] { get }

    func runRound(commits: Int) throws
}
