extension PlannedFault {
    /// For `slowSyncs`: the factor by which a sync of 0.2 ms is slowed down, to between 0.1 and 2 s.
    var syncSlowness: Int64 { amount % 9500 + 500 }

    /// For `stalls`: the nanoseconds of each stall, which take three tenths of the time.
    var stall: Int64 { (amount % 5000 + 1000) * 1_000_000 }

    /// For `latency`: the one-way delay in nanoseconds.
    var latency: Int64 { (amount % 400 + 1) * 1_000_000 }

    /// Describes the fault, for example `mon.b hears nothing from mon.a for 3.2 s`.
    /// - Parameter names: the names of the monitors.
    func summary(_ names: [String]) -> String {
        let one = "mon.\(names[host])"
        let peer = "mon.\(names[other % names.count])"
        let long = "for \(Self.seconds(span))"
        return switch kind {
        case .crash: "\(one) loses power \(long)"
        case .crashAtWrite: "\(one) will lose power at one of its next writes, \(long)"
        case .partition: "network partition: \(sides(names)), \(long)"
        case .oneWay: "\(peer) receives nothing from \(one) \(long)"
        case .flap: "the link between \(one) and \(peer) flaps \(long)"
        case .pause: "\(one) hangs \(long)"
        case .clock: "the clock of \(one) jumps by \(Self.seconds((amount - 500_000) * 40_000))"
        case .slowDisk: "the disk of \(one) is slow \(long)"
        case .slowSyncs: "each sync of \(one) takes \(Self.seconds(syncSlowness * 200_000)) \(long)"
        case .stalledDisk: "the disk of \(one) stalls \(long)"
        case .sharedSlowSyncs:
            "each sync of \(members(names, of: 1)) takes \(Self.seconds(syncSlowness * 200_000)) \(long)"
        case .passingReadErrors: "reads fail on \(members(names, of: 1)) \(long)"
        case .latentCorruption: "a block that \(one) does not need is corrupt"
        case .reject: "a firewall rejects the peers of \(one) \(long)"
        case .latency: "messages take \(Self.seconds(latency)) longer with \(sides(names)), \(long)"
        case .stalls: "\(one) keeps hanging for \(Self.seconds(stall)), \(long)"
        case .freeze: "\(one) and its clocks are frozen \(long)"
        case .wrongClock: "the clock of \(one) is a day \(amount % 2 == 0 ? "ahead" : "behind") \(long)"
        case .rejectInbound: "a firewall rejects new connections to \(one) \(long)"
        case .restart: "\(one) is stopped \(long)"
        case .diskFull: "the disk of \(one) is full \(long)"
        case .wipe: "\(one) loses its disk"
        case .oldStore: "\(one) is given an old copy of its disk"
        case .reset: "the connection between \(one) and \(peer) breaks"
        case .membership: "\(one) is removed from the monmap, and rejoins with a new disk"
        case .powerCut: "\(members(names, of: 1)) lose power \(long)"
        case .crashAgain: "\(one) loses power \(long), and crashes or hangs again while it catches up"
        case .bitFlip: "a bit flips in the store of \(one)"
        case .readError: "the disk of \(one) fails to read"
        case .syncError: "the disk of \(one) will fail its next sync"
        case .logHole: "\(one) loses power \(long), which leaves a hole in its write-ahead log"
        case .upgrade: "\(one) restarts with another program or release"
        }
    }

    private func sides(_ names: [String]) -> String {
        "\(members(names, of: 1)) on one side, \(members(names, of: 0)) on the other"
    }

    private func members(_ names: [String], of side: Int) -> String {
        let chosen = names.indices.filter { other >> $0 & 1 == side }.map { "mon.\(names[$0])" }
        return chosen.isEmpty ? "nobody" : chosen.joined(separator: ", ")
    }

    /// Formats nanoseconds as seconds, rounded to hundredths.
    private static func seconds(_ nanoseconds: Int64) -> String {
        "\((Double(nanoseconds) / 1e7).rounded() / 100) s"
    }
}
