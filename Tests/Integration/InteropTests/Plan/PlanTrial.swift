import Foundation
import TestSupport
import Testing

/// Makes plans on a real cluster, executes them with `ceph`, and compares the outcome with the prediction.
struct PlanTrial {
    private let lab: PlanCluster
    private(set) var pgs: [String: PlanCluster.PG]
    /// The numbers of plans by outcome, for the log.
    private(set) var counts: [String: Int] = [:]

    init(_ lab: PlanCluster) throws { (self.lab, pgs) = (lab, try lab.settle()) }

    var isClean: Bool {
        pgs.values.allSatisfy { $0.states.contains("clean") && $0.up == $0.acting }
    }

    /// Plans and executes commands. Like a plan, the execution stops at the first refusal.
    mutating func check(_ commands: [String]) throws {
        let file = "\(lab.cluster.directory.path)/plan.txt"
        try commands.joined(separator: "\n").write(toFile: file, atomically: true, encoding: .utf8)
        let prediction = try lab.prediction(["--file", file])
        // An undersized PG fills its acting set with any OSD that has a recent log, including one that only an
        // intermediate map chose. That depends on timing, so such commands are planned one at a time.
        if commands.count > 1, commands != RandomPlans.repair,
            prediction.risks.contains(where: { $0.code == "PG_UNDERSIZED" })
        {
            counts["split", default: 0] += 1
            for command in commands { try check([command]) }
            return
        }
        let cluster = lab.cluster
        try compare(prediction, commands.joined(separator: "; ")) {
            // Data must not start to move to where only an intermediate map puts it.
            if commands.count > 1 {
                for flag in Self.pauses { try cluster.clients.run("osd set", ["key": flag]) }
            }
            for (command, step) in zip(commands, prediction.steps) where step.verdict != "not run" {
                let result = try cluster.monitors.ceph(
                    command.split(separator: " ").map(String.init), limit: 60)
                #expect(
                    result.status == -(step.code ?? 0), "\(command): \(step.verdict), but \(result.errorText)"
                )
                #expect(["accepted", "refused"].contains(step.verdict), "\(command)")
            }
            if commands.count > 1 {
                for flag in Self.pauses { try cluster.clients.run("osd unset", ["key": flag]) }
            }
        }
        if prediction.steps.contains(where: { $0.verdict == "refused" }) {
            counts["refused", default: 0] += 1
        }
    }

    private static let pauses = ["nobackfill", "norecover"]

    /// Plans the failure of OSDs, kills them, and starts them again afterwards.
    mutating func checkFailure(of osds: [Int]) throws {
        let cluster = lab.cluster
        let prediction = try lab.prediction(osds.flatMap { ["--fail", "osd", "\($0)"] })
        try compare(prediction, "--fail \(osds)") {
            for osd in osds { cluster.kill("osd.\(osd)") }
            try cluster.clients.run("osd down", ["ids": osds.map(String.init), "definitely_dead": true])
            // The monitor leaves the last OSD of a rack in. The up sets show whether that was predicted correctly.
            guard prediction.steps.last?.message.contains("not marked out") != true else {
                return Thread.sleep(forTimeInterval: 8)
            }
            _ = try cluster.wait(for: "OSDs \(osds) out") {
                try cluster.osdDump().contains { $0["up"] as? Int == 0 && $0["in"] as? Int == 1 } ? nil : true
            }
        }
        for osd in osds { try cluster.start("osd.\(osd)") }
        try cluster.waitForOSDs(up: cluster.osds)
        pgs = try lab.settle()
        counts["failures", default: 0] += 1
    }

    private mutating func compare(
        _ prediction: PlanCluster.Prediction, _ name: String, execute: () throws -> Void
    ) throws {
        let (before, wasClean, written) = (pgs, isClean, try lab.bytesWritten())
        try execute()
        pgs = try lab.settle()
        let remaps = prediction.movement?.remappedPgs ?? []
        let predicted = before.mapValues(\.up).merging(remaps.map { ($0.pgid, $0.upAfter) }) { $1 }
        for (id, pg) in pgs { #expect(pg.up == predicted[id], "\(name): PG \(id)") }
        #expect(remaps.allSatisfy { pgs[$0.pgid] != nil }, "\(name)")
        for id in prediction.risks.filter({ $0.code == "PG_UNDERSIZED" }).flatMap(\.items) {
            let pg = try #require(pgs[id])
            #expect(
                !pg.states.isDisjoint(with: ["undersized", "peered"]) || pg.up != pg.acting, "\(name): \(pg)")
        }
        let inactive = prediction.risks.filter { $0.code == "PG_INACTIVE" }.flatMap(\.items)
        for (id, pg) in pgs
        where !pg.states.contains("active") && before[id]?.states.contains("active") != false {
            #expect(inactive.contains(id), "\(name): PG \(id) is \(pg.state)")
        }
        let moved = try lab.bytesWritten().reduce(0) { $0 + $1.value - (written[$1.key] ?? 0) }
        let expected = prediction.movement?.bytes ?? 0
        print("plan: \(name): \(expected) bytes predicted, \(moved) written, clean \(wasClean) -> \(isClean)")
        #expect(prediction.movement?.sizesFrom ?? "pg_statistics" == "pg_statistics")
        #expect(
            abs(moved - expected) * 20 <= expected, "\(name): \(expected) bytes predicted, \(moved) written")
        counts["plans", default: 0] += 1
        if expected > 0 { counts["with data movement", default: 0] += 1 }
    }
}
