import SeededRandom
import TestSupport

/// A pool with random settings.
struct RandomPool: CustomStringConvertible {
    enum Kind { case replicated, erasure }

    let name: String
    let hasSnapshots: Bool
    private(set) var changes = ObjectClients.Changes.all
    let kind: Kind
    private let size: Int
    private let minSize: Int
    private let domain: String
    private var flags: [String] = []

    init(_ number: Int, on cluster: DataCluster, using random: inout SeededRandom) {
        name = "p\(number)"
        kind = number.isMultiple(of: 2) ? .replicated : .erasure
        hasSnapshots = Bool.random(using: &random)
        domain = Bool.random(using: &random) ? "host" : "osd"
        size = kind == .replicated ? Int.random(in: 2...3, using: &random) : 3
        minSize = kind == .replicated ? Int.random(in: 1...(size - 1), using: &random) : 2
        guard kind == .erasure else { return }
        let allowsOverwrites = Int.random(in: 0..<4, using: &random) > 0
        let isOptimized = cluster.isTentacle && Bool.random(using: &random)
        if allowsOverwrites { flags.append("allow_ec_overwrites") }
        if isOptimized { flags.append("allow_ec_optimizations") }
        changes = !allowsOverwrites ? .whole : isOptimized ? .withinEnds : .all
    }

    var description: String {
        let layout = kind == .replicated ? "size \(size), min_size \(minSize)" : "k=2 m=1"
        return ([name, layout, "failure domain \(domain)"] + flags + (hasSnapshots ? ["snapshots"] : []))
            .joined(
                separator: ", ")
    }

    func create(on cluster: DataCluster) throws {
        switch kind {
        case .replicated: try cluster.createCopies(name, size: size, minSize: minSize, domain: domain)
        case .erasure: try cluster.createShards(name, k: 2, m: 1, domain: domain, flags: flags)
        }
    }
}
