import Foundation
import SeededRandom
import TestSupport

/// Moves, splits and merges PGs, and sends bursts of commands.
struct PlacementChanges {
    private enum Kind: CaseIterable {
        case split, merge, upmap, removeUpmap, reweight, affinity, repeer, burst
    }

    /// The pool whose snapshots a burst creates and removes.
    static let burstPool = "burst"

    private let cluster: DataCluster
    private let pools: [String]
    private var random: SeededRandom

    init(_ cluster: DataCluster, pools: [String], seed: UInt64) {
        (self.cluster, self.pools, random) = (cluster, pools, SeededRandom(seed: ~seed))
    }

    mutating func next() throws {
        let pool = pools.randomElement(using: &random) ?? ""
        let settings = try cluster.clients.run("osd pool get", ["pool": pool, "var": "all"], limit: 120)
            .object
        guard let number = settings["pool_id"] as? Int, let count = settings["pg_num"] as? Int,
            let size = settings["size"] as? Int
        else {
            throw FaultRun.Failure(description: "unexpected settings of pool \(pool): \(settings)")
        }
        let (pg, osds) = (
            "\(number).\(Int.random(in: 0..<4, using: &random))", cluster.osds.shuffled(using: &random)
        )
        let (step, weight) = (
            Int.random(in: 1...2, using: &random), Double.random(in: 0.6..<1, using: &random)
        )
        switch Kind.allCases.randomElement(using: &random) ?? .split {
        case .split: try run("osd pool set", ["pool": pool, "var": "pg_num", "val": "\(count + step)"])
        case .merge:
            try run("osd pool set", ["pool": pool, "var": "pg_num", "val": "\(max(count - step, 4))"])
        case .upmap: try run("osd pg-upmap", ["pgid": pg, "id": Array(osds.prefix(size))])
        case .removeUpmap: try run("osd rm-pg-upmap", ["pgid": pg])
        case .reweight: try run("osd reweight", ["id": osds[0], "weight": weight])
        case .affinity: try run("osd primary-affinity", ["id": osds[0], "weight": weight])
        case .repeer: try run("pg repeer", ["pgid": pg])
        case .burst: try burst(seconds: 0)
        }
    }

    /// Sends dozens of concurrent commands that move no data, and requests snapshots for some seconds.
    /// - Returns: the seconds of a bystander's longest write in that time.
    @discardableResult
    mutating func burst(seconds: Int) throws -> Double {
        logEvent("a burst of commands")
        var commands: [[String: Any]] = cluster.osds.flatMap { osd in
            ["osd set-group", "osd unset-group"].map {
                ["prefix": $0, "flags": "noout", "who": ["osd.\(osd)"]]
            }
        }
        for number in 1...15 {
            commands += [
                [
                    "prefix": "osd blocklist", "blocklistop": "add", "addr": "192.0.2.1:0/\(number)",
                    "expire": 4.5,
                ],
                [
                    "prefix": "osd pool application set", "pool": Self.burstPool, "app": "test",
                    "key": "k\(number)", "value": "\(random.next())",
                ],
            ]
        }
        return try cluster.clients.burst(
            commands.shuffled(using: &random), snapshotsOf: Self.burstPool, seconds: seconds,
            bystander: pools[0])
    }

    private func run(_ command: String, _ arguments: [String: Any]) throws {
        logEvent("\(command) \(arguments)")
        let reply = try cluster.clients.command(command, arguments, limit: 120)
        // A PG has no primary while all its OSDs are down.
        guard reply.code == 0 || reply.code == -EAGAIN else {
            throw FaultRun.Failure(description: "\(command): \(reply.code) \(reply.status)")
        }
    }
}
