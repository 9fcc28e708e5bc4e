import ArgumentParser
import CephCommands
import CephEncoding
import CephPlacement
import Monitor
import MonitorHarness
import MonitorStore
import NIOCore
import TestClusters

/// `mapbench ask`: measures a monitor's CPU time for new epochs and replies with a large osdmap.
struct Ask: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Loads this osdmap into a monitor and times new epochs and large replies.",
        discussion: "The monitor runs without disk or network, so only its CPU work is timed.")

    @Argument(help: "osdmap file") var path: String
    @Option(help: "number of PGs with upmaps") var upmaps = 14_000
    @Option(help: "repetitions of each measurement") var rounds = 10
    @Option(parsing: .upToNextOption, help: "commands to time") var commands = [
        "osd dump", "osd tree", "status", "report",
    ]

    func run() throws {
        let (monitor, _) = try LargeMonitor.start(with: try map())
        func ask(_ command: String, _ more: String = "") throws -> Int {
            try monitor.ask(json: #"{"prefix":"\#(command)"\#(more)}"#).output.readableBytes
        }
        _ = try ask("osd set", #","key":"noout""#)
        try time("new epoch (osd set noout)") {
            _ = try ask("osd set", #","key":"noout""#)
        } before: {
            _ = try ask("osd unset", #","key":"noout""#)
        }
        try time("new epoch (osd out)") {
            _ = try ask("osd out", #","ids":["7"]"#)
        } before: {
            _ = try ask("osd in", #","ids":["7"]"#)
        }
        for command in commands {
            var size = 0
            try time("\(command) -f json") {
                size = try ask(command, #","format":"json""#)
            } before: {
                // A new epoch invalidates the cached reply.
                _ = try ask("osd set", #","key":"noin""#)
            }
            print("    \(size) bytes")
        }
    }

    private func time(_ what: String, _ body: () throws -> Void, before: () throws -> Void) throws {
        var times: [Duration] = []
        for _ in 0..<max(rounds, 1) {
            try before()
            times.append(try ContinuousClock().measure(body))
        }
        times.sort()
        print("\(what): best \(times[0]), median \(times[times.count / 2])")
    }

    private func map() throws -> OSDMap {
        var map = try MapBench.read(path)
        let mapper = PGMapper(map)
        var random = SystemRandomNumberGenerator()
        for number in 0..<upmaps {
            let pools = map.pools.keys
            let pool = pools[number % pools.count]
            let pg = PGID(pool: pool, seed: UInt32(number / pools.count))
            mapper.locate(pg)
            guard let from = mapper.placement.up.first else { continue }
            map.pgUpmapItems[pg] = [Pair(from, Int32.random(in: 0..<map.maxOSD, using: &random))]
        }
        return map
    }
}
