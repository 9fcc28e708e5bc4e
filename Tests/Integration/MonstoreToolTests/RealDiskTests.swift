import Foundation
import MonitorStore
import TestSupport
import Testing

/// Compacts and replaces stores on full file systems, in every layout, with a fault at each sync.
@Suite(
    .tier(.ceph), .serialized, .enabled(if: CephMonitor.isInstalled, "Ceph's programs are not installed"),
    .enabled(
        if: LoopDisk.isPossible && Program.installed("strace") != nil, "needs root, loop devices and strace"))
struct RealDiskTests {
    struct Row: CustomTestStringConvertible, Sendable {
        let kind: LoopDisk.Kind
        let engine: StoreEngine
        let layout: StoreOnDisk.Layout
        let percentFree: Int

        var testDescription: String { "\(kind), \(engine), \(layout), \(percentFree) % free" }
    }

    private enum Fault: CaseIterable { case signal, kill, powerLoss }

    private static let rows: [Row] = {
        let kinds = LoopDisk.Kind.allCases.filter(LoopDisk.supports)
        let table = kinds.flatMap { kind in
            StoreEngine.allCases.flatMap { engine in
                StoreOnDisk.Layout.allCases.flatMap { layout in
                    [0, 5].map { Row(kind: kind, engine: engine, layout: layout, percentFree: $0) }
                }
            }
        }
        let usual = ["xfs, rocksdb, directory, 0 % free", "ext4, leveldb, mountPoint, 0 % free"]
        return Tier.count(0, long: 1) == 1 ? table : table.filter { usual.contains($0.testDescription) }
    }()

    @Test(arguments: rows) func `A compaction survives a signal, a kill and a power loss at each sync`(
        row: Row
    ) throws {
        let store = try StoreOnDisk(row.kind, row.engine, row.layout, percentFree: row.percentFree)
        let (expected, size) = (try store.state(), store.size)
        if row.kind == .btrfs, row.percentFree == 0 {
            // btrfs never overwrites a block.
            let refused = try Program.run("env", store.compactCommand)
            #expect(
                refused.status == 74 && refused.errorText.contains("free a few MiB"), "\(refused.errorText)")
            try store.freeLittleSpace()
        }
        var faults = 0
        for call in ["fsync", "fdatasync"] {
            steps: for step in 1... {
                for fault in Fault.allCases {
                    try store.reset()
                    let run = try interrupt(store.compactCommand, with: fault, at: call, step)
                    if !run.errorText.contains("--- SIG"), !run.errorText.contains("+++ killed") {
                        try #require(run.status == 0, "\(run.errorText)")
                        break steps
                    }
                    faults += 1
                    if fault == .powerLoss { try store.losePower() }
                    try followAdvice(for: store, after: fault, "\(fault) at \(call) \(step)")
                    #expect(try store.state() == expected, "\(fault) at \(call) \(step)")
                    #expect(
                        try store.size < size / 2 && store.leftovers() == "", "\(fault) at \(call) \(step)")
                }
            }
        }
        #expect(faults >= 9)
        try store.removeFillers()
        try CephMonitor(dataDirectory: store.dataDirectory, user: "ceph").stop()
    }

    /// The store must be readable, or the tool must say where it is. Another `compact` must then finish the work.
    private func followAdvice(for store: StoreOnDisk, after fault: Fault, _ place: String) throws {
        let check = try Tool.run(store.dataDirectory, "exists", "paxos")
        let isAway = check.errorText.contains(store.scratch) && check.errorText.contains(" compact'")
        #expect(check.status == 0 || isAway && fault != .signal, "\(place): \(check.errorText)")
        let again = try Program.run("env", store.compactCommand)
        // The freed blocks of ext4 go to root's reserve, so a compacted store can still be on a full disk.
        try #require(
            again.status == 0 || !isAway && again.errorText.contains("larger disk"),
            "\(place): \(again.errorText)")
    }

    /// Runs a command, and sends it a signal when its main thread makes a system call for the given time.
    private func interrupt(_ command: [String], with fault: Fault, at call: String, _ count: Int) throws
        -> ProgramResult
    {
        let signal = fault == .signal ? ["INT", "HUP", "TERM"][count % 3] : "KILL"
        let injection = ["-e", "trace=\(call)", "-e", "inject=\(call):signal=\(signal):when=\(count)"]
        return try Program.run("env", ["--default-signal", "strace"] + injection + command)
    }

    @Test(arguments: StoreOnDisk.Layout.allCases)
    func `Every command that replaces a store leaves it in its place`(layout: StoreOnDisk.Layout) throws {
        let store = try StoreOnDisk(.ext4, .rocksdb, layout, percentFree: 80)
        let (expected, path) = (try store.state(), store.dataDirectory)
        let copy = "\(store.scratch)/repaired"
        for command in [
            "convert --to leveldb", "convert --to rocksdb", "destructive-repair", "monmap --add b=10.0.0.2",
            "compact",
            "monmap --undo", "rm osdmap full_12", "repair --into \(copy)", "repair --use \(copy)", "compact",
        ] {
            let result = try Program.run(Tool.path, [path] + command.split(separator: " ").map(String.init))
            try #require(result.status == 0, "\(command): \(result.errorText)")
        }
        #expect(try store.state() == expected)
        let kept = try StoreExchange.kept(of: MonitorDirectory(path: path), reason: "conversion")
        #expect(kept.count == 2)
        for old in kept { #expect(try Tool.run(old, "list-crc").output == Tool.run(path, "list-crc").output) }
        try CephMonitor(dataDirectory: path, user: "ceph").stop()
    }

    @Test(arguments: StoreEngine.allCases)
    func `A store is compacted from inside its directory, and on a bind mount`(engine: StoreEngine) throws {
        let store = try StoreOnDisk(.ext4, engine, .directory, percentFree: 80)
        let expected = try store.state()
        for script in [
            "cd $1 && $0 rocksdb . compact && ls CURRENT", "mount --bind $1 $1 && $0 rocksdb $1 compact",
        ] {
            let result = try Program.run(
                "unshare", ["--mount", "sh", "-c", script, Tool.path, "\(store.dataDirectory)/store.db"])
            #expect(result.status == 0, "\(result.errorText)")
            #expect(try store.state() == expected)
            #expect(try store.leftovers() == "")
        }
    }

    /// exFAT, the usual file system of a USB stick, refuses hard links in this way.
    @Test func `A RocksDB copy is written where hard links are not permitted`() throws {
        let directory = try TemporaryDirectory()
        let copy = "\(directory.path)/copy"
        let tool = [
            Program.built("monstore-tool"), "\(Fixtures.directory)/stores/small", "store-copy", copy, "128",
            "rocksdb",
        ]
        let run = try Program.run(
            "strace", ["-fqq", "-e", "trace=linkat,?link", "-e", "inject=linkat,?link:error=EPERM"] + tool)
        #expect(run.status == 0, "\(run.errorText)")
        #expect(try SnapshotStore(path: "\(copy)/store.db").contains(prefix: "osdmap"))
    }
}
