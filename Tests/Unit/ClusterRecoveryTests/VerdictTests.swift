import ByteText
import CephCluster
import CephCommon
import CephEncoding
import CephPlacement
import Foundation
import Monitor
import MonitorHarness
import MonitorStore
import NIOCore
import TestSupport
import Testing

@testable import ClusterRecovery
@testable import StoreCheck

/// Each verdict about the leftovers of a cluster's life is true, or says that it does not know.
@Suite struct VerdictTests {
    @Test func `no verdict is wrong in random lives of a cluster`() throws {
        for seed in Tier.seed..<Tier.seed + Tier.count(12, long: 500) {
            var life = try ClusterLife(seed: seed)
            let directory = try TemporaryDirectory()
            defer { withExtendedLifetime(directory) {} }
            var given = try life.leftovers.enumerated().map { try Given($1, named: "s\($0)") }
            given.shuffle(using: &life.random)
            given.removeLast(Int.random(in: 0..<given.count - 1, using: &life.random))
            let label = "seed \(seed): \(life.story); given \(given.map(\.source.name))"
            try Verdicts(given: given, label: label).check()
            var syncing = given
            try syncing[0].interruptSync(using: &life.random)
            try Verdicts(given: syncing, label: "\(label), the first in a sync").check()
            try given[0].loseSector(in: directory.path, using: &life.random)
            let loss = "\(label), the first with \(given[0].source.gaps)"
            try Verdicts(given: given, label: loss).check()
            let isClean = try given[0].repair()
            #expect(!isClean || Verdicts.items(of: given[0].source) == given[0].truth.items, "\(loss): clean")
            try Verdicts(given: given, label: "\(loss), repaired").check()
        }
    }

    /// A lost block exposes the counter of an older table.
    @Test(arguments: [false, true])
    func `an outdated counter does not cost the newest store its config-keys`(isUnusable: Bool) throws {
        let older = try #require(try ClusterLife(seed: 1).leftovers.last).store
        let newer = older.copy()
        var change = StoreTransaction()
        change.put(
            .lastCommitted(StorePrefix.paxos),
            version: try #require(try older.version("paxos", "last_committed")) + 1)
        try newer.apply(change)
        if isUnusable { try newer.erase(prefix: StorePrefix.osdMap) }
        let gap = StoreGap(
            reason: "a lost block", after: StoreKey(StorePrefix.keyValues, "1"),
            before: StoreKey(StorePrefix.log, "1"))
        var inputs = Rescue.Inputs()
        inputs.members = [("a", nil)]
        inputs.old = [
            try StoreSource(name: "older", older, gaps: isUnusable ? [gap] : []),
            try StoreSource(name: "newer", newer, gaps: isUnusable ? [] : [gap]),
        ]
        try inputs.chooseSide()
        #expect(
            try Rescue(inputs).services.first { $0.kind.service == StorePrefix.keyValues }?.source == "newer")
    }

    @Test(arguments: [false, true], [0, 1] as [UInt64])
    func `an unfinished sync costs no config-key`(isFirst: Bool, laterChanges: UInt64) throws {
        let intact = try #require(try ClusterLife(seed: 1).leftovers.last).store
        var change = StoreTransaction()
        for key in ["device", "dm-crypt/osd/u/luks"] {
            change.put(StorePrefix.configKeys, key, .init(string: "v"))
        }
        try intact.apply(change)
        let syncing = try intact.syncing(upTo: "device")
        var later = StoreTransaction()
        let version = try #require(try intact.version(.lastCommitted(StorePrefix.keyValues)))
        later.put(.lastCommitted(StorePrefix.keyValues), version: version + laterChanges)
        try syncing.apply(later)
        var inputs = Rescue.Inputs()
        inputs.members = [("a", nil)]
        inputs.old = [try StoreSource(name: "intact", intact), try StoreSource(name: "syncing", syncing)]
        if isFirst { inputs.old.reverse() }
        try inputs.chooseSide()
        #expect(try Rescue(inputs).diskKeys == ["u"])
    }

    @Test func `a lost config-key returns from an older store unless the Paxos log has its removal`() throws {
        let older = try #require(try ClusterLife(seed: 1).leftovers.last).store
        var change = StoreTransaction()
        for key in ["lost", "removed"] { change.put(StorePrefix.configKeys, key, .init(string: "v")) }
        try older.apply(change)
        let newer = older.copy()
        let version = try #require(try older.version(.lastCommitted(StorePrefix.paxos))) + 1
        var commit = StoreTransaction()
        commit.erase(StorePrefix.configKeys, "removed")
        let value = commit.encoded()
        commit.put(StorePrefix.paxos, version, value)
        commit.put(.lastCommitted(StorePrefix.paxos), version: version)
        commit.erase(StorePrefix.configKeys, "lost")
        try newer.apply(commit)
        let gap = StoreGap(
            reason: "a lost block", after: StoreKey(StorePrefix.configKeys, "a"),
            before: StoreKey(StorePrefix.configKeys, "z"))
        var inputs = Rescue.Inputs()
        inputs.members = [("a", nil)]
        inputs.old = [
            try StoreSource(name: "newer", newer, gaps: [gap]), try StoreSource(name: "older", older),
        ]
        var counter = StoreTransaction()
        counter.put(.lastCommitted(StorePrefix.keyValues), version: 1_000_000)
        try newer.apply(counter)
        let rescue = try Rescue(inputs)
        #expect(rescue.filledKeys == ["lost"])
        #expect(rescue.losses.contains { $0.meaning.hasSuffix("possibly removed since: lost") })
    }

    /// A hole in a write-ahead log can hide any key.
    @Test(arguments: [false, true])
    func `an intact store has precedence over a corrupt one with the same commits`(isIntactFirst: Bool) throws
    {
        let store = try #require(try ClusterLife(seed: 1).leftovers.last).store
        let gap = StoreGap(reason: "a hole in the log", after: nil, before: nil)
        var inputs = Rescue.Inputs()
        inputs.members = [("a", nil)]
        inputs.old = [
            try StoreSource(name: "corrupt", store, gaps: [gap]),
            try StoreSource(name: "intact", store, report: StoreChecker.check(store)),
        ]
        if isIntactFirst { inputs.old.reverse() }
        #expect(StoreRanking(inputs.old).entries.first?.source.name == "intact")
        try inputs.chooseSide()
        #expect(try Set(Rescue(inputs).services.map(\.source)) == ["intact"])
    }
}

extension MemoryStore {
    /// The store of a monitor that has copied this one up to a config-key.
    fileprivate func syncing(upTo configKey: String) throws -> MemoryStore {
        let end = StoreKey(StorePrefix.configKeys, configKey)
        var copied = StoreTransaction()
        try forEach { prefix, key, value in
            let name = StoreKey(String(cephBytes: prefix), String(cephBytes: key))
            if !StoreKey.precedes(end, name) { copied.put(name, .init(bytes: value)) }
            return true
        }
        copied.put(.inSync, version: 1)
        let store = MemoryStore()
        try store.apply(copied)
        return store
    }
}

private struct Given {
    let truth: Leftover
    private(set) var source: StoreSource
    private var salvaged: SalvagedCopy?
    private(set) var isIntact = true

    init(_ truth: Leftover, named name: String) throws {
        self.truth = truth
        source = try Self.checked(truth.store, named: name)
    }

    private static func checked(_ store: MemoryStore, named name: String) throws -> StoreSource {
        try .open(name: name, backup: store, start: { try Monitor.tryStart(on: $0) })
    }

    mutating func loseSector(in directory: String, using random: inout some RandomNumberGenerator) throws {
        let database = "\(directory)/store.db"
        try PreparedStore.write(truth.store, to: database, .leveldb)
        let table = try #require(
            try FileManager.default.contentsOfDirectory(atPath: database).first { $0.hasSuffix(".ldb") })
        let file = URL(filePath: "\(database)/\(table)")
        var bytes = try Data(contentsOf: file)
        let start = Int.random(in: 0...bytes.count / 512, using: &random) * 512
        bytes.resetBytes(in: start..<min(start + 512, bytes.count))
        try bytes.write(to: file)
        let copy = try SalvagedCopy(of: database, at: "\(directory)/copy")
        source = try StoreSource(name: source.name, copy.store, gaps: copy.gaps, mayBeOld: copy.mayBeOld)
        salvaged = copy
        isIntact = false
    }

    /// A sync copies in key order. This one stops among the config-keys, whose loss no counter shows.
    mutating func interruptSync(using random: inout some RandomNumberGenerator) throws {
        let last = try #require(source.keys(of: StorePrefix.configKeys).randomElement(using: &random))
        source = try Self.checked(truth.store.syncing(upTo: last), named: source.name)
        isIntact = false
    }

    /// - Returns: whether the repaired store is called clean.
    mutating func repair() throws -> Bool {
        let salvaged = try #require(salvaged)
        let copy = MemoryStore()
        var contents = WriteBatch()
        try salvaged.store.forEach { prefix, key, value in
            contents.put(Array(prefix) + [0] + key, .init(bytes: value))
            return true
        }
        copy.write(contents, sync: false)
        try RepairDoubts.record(salvaged.gaps, in: copy)
        var repairer = StoreRepairer(
            copy, start: { try Monitor.tryStart(on: $0) }, mayBeOld: salvaged.mayBeOld)
        let report = try repairer.run(apply: { try copy.apply($0) }, log: { _ in })
        source = try StoreSource(name: source.name, copy, report: report)
        return report.isClean
    }
}

struct Verdicts {
    fileprivate let given: [Given]
    let label: String

    /// Whether the stores are intact states of one history, so that the tools must decide.
    private var isDecidable: Bool {
        given.allSatisfy { one in
            one.isIntact
                && given.allSatisfy {
                    $0.truth.history == one.truth.history
                        && (one.truth.runs.isSubset(of: $0.truth.runs) || $0.truth.precedes(one.truth))
                }
        }
    }

    func check() throws {
        try checkCompare()
        try checkRecovery()
    }

    private func checkCompare() throws {
        let ranking = StoreRanking(given.map(\.source))
        guard let best = given.first(where: { ranking.advice.hasPrefix("start from \($0.source.name):") })
        else {
            #expect(!isDecidable, "\(label): \(ranking.advice)")
            return
        }
        #expect(Self.items(of: best.source) == best.truth.items, "\(label): \(ranking.advice)")
        let shown = ranking.contrasts.map(\.other.source.name)
        for other in given where !other.truth.runs.isSubset(of: best.truth.runs) {
            // A corrupt store may have lost all that would show it to be newer.
            guard other.isIntact else { continue }
            #expect(!best.truth.precedes(other.truth), "\(label): \(ranking.advice)")
            #expect(shown.contains(other.source.name), "\(label): \(ranking.advice)")
            #expect(best.truth.runs.max() ?? 0 > other.truth.runs.max() ?? 0, "\(label): \(ranking.advice)")
        }
    }

    private func checkRecovery() throws {
        var inputs = Rescue.Inputs()
        inputs.old = given.map(\.source)
        inputs.members = [("a", "10.1.1.1")]
        do {
            try inputs.chooseSide()
        } catch {
            #expect(!isDecidable, "\(label): \(error)")
            return
        }
        let rescue = try Rescue(inputs)
        let store = MemoryStore()
        try rescue.write { try store.apply($0) }
        let result = try Self.items(of: StoreSource(name: "new", store))
        let announced = rescue.losses.map(\.what).joined(separator: ", ") + ","
        let removed = Set(given.flatMap(\.truth.removed))
        for one in given {
            for item in Self.items(of: one.source).subtracting(result).subtracting(removed) {
                #expect(announced.contains("\(item),"), "\(label): \(item) of \(one.source.name) is dropped")
            }
        }
        if let latest = given.max(by: { $0.truth.runs.max() ?? 0 < $1.truth.runs.max() ?? 0 }),
            given.count(where: { $0.truth.history == latest.truth.history }) == 1,
            !latest.source.gaps.contains(where: \.mayHideConfigKeys)
        {
            let dropped = Self.items(of: latest.source).intersection(latest.truth.items).subtracting(result)
            #expect(dropped.isEmpty, "\(label): an earlier history has won")
        }
        guard isDecidable else { return }
        #expect(result == given.max { $0.truth.precedes($1.truth) }?.truth.items, "\(label)")
    }

    /// The items that the life has created, whose names begin with `n`.
    static func items(of source: StoreSource) -> Set<String> {
        let pools = source.newestOSDMap?.poolNames.values.map { "pool \($0)" } ?? []
        let keys = RescuedAuth.newest(in: source)?.state.keys.secrets.keys.map { "key \($0)" } ?? []
        let configKeys = source.keys(of: StorePrefix.configKeys).map { "config-key \($0)" }
        return Set((pools + keys + configKeys).filter { $0.contains(/[ .]n\d+$/) })
    }
}
