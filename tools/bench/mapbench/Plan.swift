import ArgumentParser
import CephCommon
import CephEncoding
import CephPlacement
import ClusterPlan
import Foundation
import NIOCore

extension MapBench {
    struct MakeStatistics: ParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Generates the reply to 'pg getmap' for an osdmap, with 20 GiB in each PG.")

        @Argument(help: "osdmap file") var path: String
        @Argument(help: "output file") var output: String

        func run() throws {
            let map = try MapBench.read(path)
            let mapper = PGMapper(map)
            var statistics = PGMap()
            for (id, pool) in map.pools {
                for pg in (0..<pool.pgNum).map({ PGID(pool: id, seed: $0) }) {
                    let placement = mapper.placement(of: pg)
                    var stat = PGStat()
                    (stat.state, stat.up, stat.acting) = ([.active, .clean], placement.up, placement.acting)
                    (stat.upPrimary, stat.actingPrimary) = (placement.upPrimary, placement.actingPrimary)
                    (stat.stats.sum.numBytes, stat.stats.sum.numObjects) = (20 << 30, 5120)
                    statistics.pgStats[pg] = stat
                }
            }
            var stat = OSDStat()
            (stat.statfs.total, stat.statfs.available) = (4 << 40, 2 << 40)
            for osd in map.osdNumbers { statistics.osdStats[osd] = stat }
            try Data(statistics.encoded().readableBytesView).write(to: URL(fileURLWithPath: output))
        }
    }

    struct Plan: ParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Does the work of 'monctl plan' with the cluster's replies in files.")

        @Argument(help: "osdmap file") var path: String
        @Argument(help: "file from make-statistics") var statistics: String
        @Argument(parsing: .captureForPassthrough, help: "the arguments of 'monctl plan'") var words: [String]

        func run() throws {
            var state = try ExportedState(osdMap: MapBench.bytes(of: path))
            let reports = try PGMap.decode(from: MapBench.bytes(of: statistics))
            state.digest = reports.digest
            var source = PlanSource(store: try state.makeStore())
            source.statistics = reports
            let request = try PlanRequest(arguments: words)
            let report = try Planner.plan(request, on: source)
            print(report.rendered(as: request.format), terminator: "")
            if report.result == .refused { throw ExitCode.failure }
        }
    }
}
