import CephCommon
import CephEncoding
import Foundation
import MonitorStore
import SeededRandom
import TestSupport
import Testing

@testable import ClusterRecovery
@testable import StoreContents

/// Runs the commands on the damaged leftovers of one or two clusters, and judges them by `check` and by the truth.
@Suite(.tier(.slow)) struct CommandVerdictTests {
    @Test func `no command contradicts check or chooses a side in random outages`() throws {
        var choices = 0
        for seed in Tier.seed..<Tier.seed + Tier.count(8, long: 200) {
            let outage = try Outage(seed: seed)
            try outage.checkVerdicts()
            choices += try outage.checkRecovery()
        }
        print("ran the printed commands of \(choices) sides")
    }
}

private struct Outage {
    private let directory: TemporaryDirectory
    private var sources: [SavedSource] = []
    private var label: String

    private var stores: [SavedSource] { sources.filter { $0.osd == nil } }
    private var target: String { "\(directory.path)/new/ceph-a" }

    init(seed: UInt64) throws {
        directory = try TemporaryDirectory()
        try FileManager.default.createDirectory(
            atPath: "\(directory.path)/host", withIntermediateDirectories: true)
        let life = try ClusterLife(seed: seed)
        var random = life.random
        var drawn = life.leftovers.filter { $0.store.value(of: .magic) != nil }.shuffled(using: &random)
        drawn = Array(drawn.prefix(Int.random(in: 1...3, using: &random)))
        if Int.random(in: 0..<5, using: &random) == 0 {
            drawn += try ClusterLife(seed: ~seed).leftovers.suffix(1)
        }
        for (index, leftover) in drawn.enumerated() {
            sources.append(try SavedSource(leftover, at: "\(directory.path)/host/s\(index)"))
        }
        for (osd, leftover) in (drawn + life.leftovers.suffix(1)).enumerated()
        where Bool.random(using: &random) {
            sources.append(try SavedSource(leftover, at: "\(directory.path)/host/o\(osd)", osd: osd))
        }
        let damage = try #require(SavedSource.Damage.allCases.randomElement(using: &random))
        if Int.random(in: 0..<4, using: &random) > 0 { try sources[0].suffer(damage, using: &random) }
        let names = sources.map {
            "\($0.path.suffix(2)) \($0.truth.runs.sorted()) \($0.damage.map { "\($0)" } ?? "")"
        }
        label = "seed \(seed): \(life.story); \(names)"
    }

    private func run(_ words: [String]) throws -> ProgramResult { try Program.run(SavedSource.tool, words) }

    /// Only the first store may be damaged, so `check` runs on that one.
    func checkVerdicts() throws {
        let first = sources[0]
        let check = try run([first.path, "check"])
        let hasDefect = check.text.contains(/(?m)^(ERROR|WARNING (monitor.repair_gaps|mon_sync|store.db))/)
        if check.status == 0 { #expect(try items(in: first.path) == first.truth.items, "\(label): clean") }
        let compare = try run(["compare"] + stores.map(\.path)).text
        let row = compare.split(separator: "\n").first { $0.hasPrefix(first.path + " ") } ?? ""
        #expect(row.contains("intact") == (check.status == 0), "\(label): \(check.text)\(compare)")
        #expect(!hasDefect || !compare.contains("start from \(first.path)"), "\(label): \(compare)")
        let plan = try run([target, "rescue", "--old", first.path, "--members", "a=10.1.1.1", "--dry-run"])
        if plan.status == 0, let verdict = check.text.firstMatch(of: /s: (\d.*)\n$/)?.1 {
            #expect(plan.text.contains("check finds \(verdict) in"), "\(label): \(check.text)\(plan.text)")
        }
        guard hasDefect else { return }
        let edit = try run([first.path, "monmap", "--move", "a=10.2.2.2"])
        #expect(edit.status != 0, "\(label): \(check.text)")
    }

    /// - Returns: the number of sides that were offered.
    func checkRecovery() throws -> Int {
        let options =
            "--into \(target) --root \(directory.path)/nowhere --members a=10.1.1.1 --yes --without-newer-maps --no-start"
        let result = try run(
            ["recover", "\(directory.path)/host"] + options.split(separator: " ").map(String.init))
        let sides = result.text.split(separator: #/(?m)^side \d+: /#).filter {
            $0.contains("to recover from it: ")
        }
        guard !sides.isEmpty else {
            #expect(!hasProvenSides, "\(label): \(result.text)")
            guard sources.contains(where: { $0.damage == nil }) || result.status == 0 else { return 0 }
            try checkResult(result, from: stores)
            return 0
        }
        #expect(!isOneHistory, "\(label): \(result.text)")
        #expect(result.status == 1 && !FileManager.default.fileExists(atPath: target), "\(label)")
        for side in sides {
            for command in side.matches(of: /(?:to recover from it|with the OSDs' osdmap): (.*)/) {
                try checkCommand(String(command.1), of: side)
            }
        }
        return sides.count
    }

    private func checkCommand(_ command: String, of side: Substring) throws {
        let chosen = try Program.run("sh", ["-c", command])
        defer { try? FileManager.default.removeItem(atPath: target) }
        // A store without any osdmap is nothing to recover from.
        guard side.contains("newest osdmap: ") else { return }
        try checkResult(chosen, from: stores.filter { side.contains("  \($0.path): ") })
        let cluster = try StoreProfile(SnapshotStore(path: "\(target)/store.db")).cluster
        #expect(side.hasPrefix("cluster \(cluster?.description ?? "")\n"), "\(label): \(side)")
        if command.hasSuffix("--osdmap-from-osds") {
            #expect(!chosen.text.contains(", on the other side: "), "\(label): \(chosen.text)")
        }
    }

    private func checkResult(_ result: ProgramResult, from chosen: [SavedSource]) throws {
        let label = "\(label): from \(chosen.map { $0.path.suffix(2) }): \(result.errorText)\(result.text)"
        try #require(result.status == 0, "\(label)")
        let found = try items(in: target)
        let cluster = try StoreProfile(SnapshotStore(path: "\(target)/store.db")).cluster
        let own = sources.filter { $0.truth.cluster == cluster }
        let removed = Set(own.flatMap(\.truth.removed))
        try checkOSDs(own.filter { $0.osd != nil }, result.text, label)
        let intact = chosen.filter { $0.damage == nil || $0.damage == .syncForce }
        for item in Set(intact.flatMap(\.truth.items)).subtracting(found).subtracting(removed) {
            #expect(result.text.contains(item), "\(item): \(label)")
        }
        guard intact.count == chosen.count else { return }
        let expected = intact.max { $0.truth.precedes($1.truth) }?.truth.items ?? []
        #expect(
            found.subtracting(Self.pools(found)) == expected.subtracting(Self.pools(expected)), "\(label)")
    }

    /// An OSD must find its own newest map among those of the new store, or be kept out. Otherwise it would delete pools.
    private func checkOSDs(_ osds: [SavedSource], _ plan: String, _ label: String) throws {
        let store = try SnapshotStore(path: "\(target)/store.db")
        let newest = try #require(StoreProfile(store).osdMap)
        let step = plan.firstMatch(of: /(?m)^  [12]\. .* systemctl mask --now (.*)/)?.1 ?? ""
        let masked = step.split(separator: " ").map(String.init)
        let strays = try osds.filter {
            try !newest.continues(#require(StoreProfile($0.truth.store).osdMap), in: store)
        }
        let units = strays.compactMap(\.osd).map { "ceph-osd@\($0)" }
        #expect(Set(units).isSubset(of: masked), "\(label)")
        #expect(masked.isEmpty || plan.contains("the monitor is not started"), "\(label)")
        let pools = try Self.pools(items(in: target))
        for osd in osds where !masked.contains("ceph-osd@\(osd.osd ?? -1)") {
            let lost = Self.pools(osd.truth.items).subtracting(pools).subtracting(
                sources.flatMap(\.truth.removed))
            #expect(lost.isEmpty, "\(label)")
        }
    }

    /// Whether the sources are intact states of one history, so that no question is allowed.
    private var isOneHistory: Bool {
        pairs.allSatisfy { one, other in
            (one.damage ?? .syncForce) == .syncForce && one.truth.cluster == other.truth.cluster
                && one.truth.history == other.truth.history
                && (one.truth.runs.isSubset(of: other.truth.runs) || other.truth.precedes(one.truth))
        }
    }

    /// Whether two undamaged sources belong to different clusters, or each has something that the other never had.
    private var hasProvenSides: Bool {
        func isAhead(_ one: SavedSource, of other: SavedSource) -> Bool {
            let items = one.osd == nil && other.osd == nil ? one.truth.items : Self.pools(one.truth.items)
            return !items.isSubset(of: other.truth.items.union(other.truth.removed))
        }
        return pairs.contains { one, other in
            one.damage == nil && other.damage == nil
                && (one.truth.cluster != other.truth.cluster
                    || isAhead(one, of: other) && isAhead(other, of: one))
        }
    }

    private var pairs: [(SavedSource, SavedSource)] { sources.flatMap { one in sources.map { (one, $0) } } }

    private static func pools(_ items: Set<String>) -> Set<String> { items.filter { $0.hasPrefix("pool ") } }

    private func items(in path: String) throws -> Set<String> {
        try Verdicts.items(of: StoreSource(name: path, SnapshotStore(path: "\(path)/store.db")))
    }
}
