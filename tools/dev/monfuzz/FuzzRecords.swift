import ArgumentParser
import CephTypes
import CountedMalloc
import Foundation
import MonitorHarness
import MonitorStore
import SeededRandom

/// `monfuzz records`: passes corrupted records to their decoders, and corrupted texts to their parsers.
struct FuzzRecords: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "records",
        abstract: "Feeds corrupted corpus objects, store values and texts to the decoders.",
        discussion: """
            Inputs that decode are encoded and dumped again. Decoding may use \(Bound.reading) \
            (twice as much per byte for texts), and the later steps \(Bound.using), or \(Bound.usingDevices) if \
            there is a CRUSH map. Using more is a failure, as is any error other than a decoding error.
            """)

    @Option(help: "a directory in the layout of Ceph's object corpus") var corpus: String?
    @Option(help: "a monitor's data directory to take more inputs from; not modified") var store: [String] =
        []
    @Option(help: "total number of inputs") var count = 100_000
    @Option(help: "random seed") var seed: UInt64 = 1
    @Option(help: "test only this type (Ceph's name)") var type: String?
    @Option(help: "run only this input of each type") var input: Int?
    @Flag(help: "print results per type") var verbose = false

    func run() throws {
        let targets = try makeTargets()
        guard !targets.isEmpty else {
            throw ValidationError("no inputs to corrupt; check --corpus, --store and --type")
        }
        Limits.boundMemory(extra: 1 << 30)
        let watchdog = Watchdog(limit: .seconds(10))
        var total = FuzzStatistics()
        let share = max(1, (count + targets.count - 1) / targets.count)
        for target in targets {
            var statistics = FuzzStatistics()
            for index in input.map({ $0..<($0 + 1) }) ?? 0..<share {
                try run(target, index, watchdog, &statistics)
            }
            if verbose { print("\(target.name), \(target.seeds.count) seeds: \(statistics)") }
            total.add(statistics)
        }
        watchdog.end()
        print("\(targets.count) decoders from seed \(seed): \(total)")
        print("\(total.inputs - total.failed) passed, \(total.failed) failed")
        if total.failed > 0 { throw ExitCode.failure }
    }

    private func makeTargets() throws -> [FuzzTarget] {
        var targets: [FuzzTarget] = []
        if let corpus {
            for type in RecordCatalog.all + [StoreTransaction.self, StoreTransaction.Operation.self] {
                var target = FuzzTarget(record: type)
                target.seeds = try FuzzTarget.objects(of: type.cephTypeName, inCorpus: corpus)
                targets.append(target)
            }
        }
        for path in store {
            for (type, values) in try FuzzTarget.values(ofStore: path) {
                if let index = targets.firstIndex(where: { $0.name == type.cephTypeName }) {
                    targets[index].seeds += values
                } else {
                    var target = FuzzTarget(record: type)
                    target.seeds = values
                    targets.append(target)
                }
            }
        }
        return (targets + FuzzTarget.texts).filter {
            !$0.seeds.isEmpty && (type == nil || $0.name == type)
        }
    }

    private func run(
        _ target: FuzzTarget, _ index: Int, _ watchdog: Watchdog, _ statistics: inout FuzzStatistics
    ) throws {
        // Each input has its own seed, so that it can be reproduced alone.
        let name = "\(target.name) seed \(seed) input \(index)"
        var random = SeededRandom(seed: seed &* 1_000_003 &+ UInt64(index))
        let object = target.seeds[Int.random(in: 0..<target.seeds.count, using: &random)]
        let bytes = target.damage(&random, object)
        watchdog.begin(name)
        let began = CPUTime.ofThread
        defer { statistics.noteTime(CPUTime.ofThread - began, name) }
        statistics.inputs += 1
        counted_malloc_mark()
        do {
            let use = try target.read(bytes)
            statistics.noteReading(counted_malloc_peak(), of: bytes.count, within: target.reading, name)
            statistics.values += 1
            counted_malloc_mark()
            try use()
            statistics.noteUsing(counted_malloc_peak(), of: bytes.count, within: target.using, name)
        } catch  where FuzzTarget.isRefusal(error) {
            statistics.noteReading(counted_malloc_peak(), of: bytes.count, within: target.reading, name)
            statistics.refused += 1
        } catch {
            print("\(name): \(error)")
            statistics.failed += 1
        }
    }
}
