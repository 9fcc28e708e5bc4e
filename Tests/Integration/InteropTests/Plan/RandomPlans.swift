import SeededRandom

/// Random commands for a ``PlanCluster``, some of which the monitor refuses.
struct RandomPlans {
    private var random: SeededRandom

    init(seed: UInt64) { random = SeededRandom(seed: seed) }

    /// Commands that make every PG clean again, whatever the random ones have done.
    static let repair =
        ["osd in 0 1 2 3 4 5", "osd crush tunables optimal", "osd crush weight-set rm-compat"]
        + (0..<6).flatMap {
            ["osd reweight \($0) 1", "osd crush set \($0) 1.25 host=h\([0, 0, 1, 1, 2, 3][$0])"]
        }
        + ["osd pool set copies crush_rule copies-host", "osd pool set even crush_rule copies-host"]
        + ["osd pool set copies size 3"]

    mutating func chance(_ percent: Int) -> Bool { Int.random(in: 0..<100, using: &random) < percent }

    mutating func osd() -> Int { Int.random(in: 0..<6, using: &random) }

    private mutating func any<T>(_ choices: [T]) -> T {
        choices[Int.random(in: choices.indices, using: &random)]
    }

    mutating func next(for pgs: [String: PlanCluster.PG]) -> [String] {
        let sorted = pgs.values.sorted { $0.pgid < $1.pgid }
        // Merges wait for clean PGs, so pg_num changes on its own.
        if chance(7) { return ["osd pool set even pg_num \(any([7, 8, 9, 10]))"] }
        let commands = (0..<any([1, 1, 1, 2, 3])).flatMap { _ in
            switch any([0, 0, 1, 1, 2, 3, 4]) {
            case 0: osdCommands()
            case 1: crushCommands()
            case 2: poolCommands()
            case 3: upmapCommands(any(sorted))
            default: [mistake(any(sorted))]
            }
        }
        // OSDs delete surplus copies at once, and a plan sees only the last map, so a size change comes last.
        return commands.filter { !$0.contains(" size ") }
            + commands.filter { $0.contains(" size ") }.suffix(1)
    }

    private mutating func osdCommands() -> [String] {
        any([
            ["osd in 0 1 2 3 4 5", "osd out \(osd())"], ["osd in \(osd())"],
            ["osd reweight \(osd()) \(any([0.5, 0.8, 1]))"],
            ["osd primary-affinity \(osd()) \(any([0, 0.5, 1]))"],
        ])
    }

    private mutating func crushCommands() -> [String] {
        let (osd, host) = (osd(), any(["h0", "h1", "h2", "h3"]))
        return any([
            ["osd crush reweight osd.\(osd) \(any([0.6, 1, 1.5]))"],
            ["osd crush move \(host) \(any(["rack=r0", "rack=r1", "root=default"]))"],
            ["osd crush move osd.\(any([0, 2])) host=\(host)"],
            ["osd crush reweight-subtree \(host) \(any([0.8, 1, 1.2]))"],
            [
                "osd crush rm-device-class \(any([0, 1]))",
                "osd crush set-device-class \(any(["hdd", "ssd"])) 0 1",
            ],
            ["osd crush tunables \(any(["hammer", "optimal"]))"],
            ["osd crush weight-set create-compat", "osd crush weight-set reweight-compat osd.\(osd) 0.7"],
        ])
    }

    private mutating func poolCommands() -> [String] {
        any([
            ["osd pool set copies size \(any([2, 3, 3, 4]))"],
            ["osd pool set copies crush_rule \(any(["copies-host", "copies-osd"]))"],
            ["osd pool set even crush_rule \(any(["copies-host", "copies-osd", "hdd", "ssd"]))"],
            ["osd pool create spare 4 4 replicated copies-osd"],
            ["osd pool rm spare spare --yes-i-really-really-mean-it"],
        ])
    }

    private mutating func upmapCommands(_ pg: PlanCluster.PG) -> [String] {
        let members = pg.up.map { min($0, 5) }
        return any([
            ["osd pg-upmap-items \(pg.pgid) \(any(members)) \(osd())"],
            ["osd pg-upmap-items \(pg.pgid) \(any(members)) \(osd())"], ["osd rm-pg-upmap-items \(pg.pgid)"],
            [
                "osd pg-upmap \(pg.pgid) "
                    + members.shuffled(using: &random).map(String.init).joined(separator: " ")
            ],
            ["osd pg-upmap-primary \(pg.pgid) \(any(members))"],
        ])
    }

    private mutating func mistake(_ pg: PlanCluster.PG) -> String {
        any([
            "osd pool rm copies copies", "osd crush rule rm copies-host", "osd crush rm h0",
            "osd pool set shards size 4",
            "osd purge \(osd()) --yes-i-really-mean-it", "osd pool set copies min_size 9",
            "osd crush move h9 rack=r0",
            "osd pool set shards crush_rule hdd", "osd pg-upmap-items \(pg.pgid) 0 17", "osd reweight 11 0.5",
            "osd erasure-code-profile rm shards", "osd set-require-min-compat-client firefly",
            "osd crush class rm hdd",
            "osd pool set even pg_num 60000", "osd pool set copies size 1", "osd otu 1",
        ])
    }
}
