import CephEncoding
import Foundation
import MonitorStore
import NIOCore
import TestSupport
import Testing

/// Kills the daemon repeatedly while clients write.
@Suite(
    .tier(.ceph),
    .enabled(
        if: CephMonitor.isInstalled && LibradosClient.isInstalled,
        "Ceph's programs and its library for Python are not installed"), .serialized)
struct DaemonKillTests {
    /// A client that sets keys until it is killed, and records the acknowledged writes.
    private final class Writer {
        let process = Process()
        let acknowledgements: String
        let number: Int

        init(_ number: Int, _ cluster: OwnCluster) throws {
            self.number = number
            acknowledgements = "\(cluster.directory.path)/writer.\(number)"
            process.executableURL = URL(fileURLWithPath: LibradosClient.python)
            process.arguments = [
                "\(Repository.scripts)/write.py", cluster.configuration, "\(number)",
                acknowledgements,
            ]
            process.standardInput = FileHandle.nullDevice
            process.standardOutput = FileHandle.nullDevice
            process.standardError = try cluster.directory.file("writer.\(number).err")
            try process.start()
        }

        deinit { process.crash() }

        /// The last number that the monitor acknowledged.
        var lastAcknowledged: Int {
            let text = (try? String(contentsOfFile: acknowledgements, encoding: .utf8)) ?? ""
            // The last line may be half written.
            guard let end = text.lastIndex(of: "\n") else { return 0 }
            return text[..<end].split(separator: "\n").last.flatMap { Int($0) } ?? 0
        }
    }

    /// Reads the values that the store holds for a writer's keys.
    private func stored(_ writer: Int, in store: SnapshotStore) throws -> [Int: Int] {
        var values: [Int: Int] = [:]
        for slot in 0..<50 {
            let key = StoreKey("mon_config_key", "load/\(writer)/\(slot)")
            guard let value = try store.value(of: key) else { continue }
            values[slot] = Int(String(buffer: value))
        }
        return values
    }

    /// On RocksDB, ceph-mon (18.2 if available) and swift-ceph-mon take turns at random.
    @Test(arguments: ["leveldb", "rocksdb"])
    func `every acknowledged write survives repeated SIGKILL under load`(engine: String) throws {
        let cluster = try OwnCluster(
            originalRoot: engine == "rocksdb" ? CephRoot.reef : nil, engine: engine)
        let rounds = Tier.count(4, long: 200)
        let writers = try (1...4).map { try Writer($0, cluster) }
        var total = 0
        for round in 1...rounds {
            // Every writer must make progress in each round, or the round would check nothing.
            let before = writers.map(\.lastAcknowledged)
            try waitUntil("every writer makes progress", every: 0.005) {
                zip(writers, before).allSatisfy { $0.lastAcknowledged > $1 }
            }
            usleep(UInt32.random(in: 0..<200_000))
            cluster.kill()
            let acknowledged = writers.map(\.lastAcknowledged)
            let store = try SnapshotStore(path: "\(cluster.dataDirectory())/store.db")
            for (writer, last) in zip(writers, acknowledged) where last > 0 {
                let values = try stored(writer.number, in: store)
                for number in max(1, last - 49)...last {
                    let found = values[number % 50] ?? 0
                    // A later write may have been stored but not yet acknowledged.
                    #expect(
                        found == number || found == number + 50,
                        "round \(round): writer \(writer.number) was told of \(number), \(found) is there")
                }
            }
            #expect(
                zip(acknowledged, before).allSatisfy { $0 > $1 }, "round \(round): \(before) \(acknowledged)")
            total = acknowledged.reduce(0, +)
            let check = try Program.run(Program.built("monstore-tool"), [cluster.dataDirectory(), "check"])
            #expect(check.status == 0, "round \(round): \(check.text)\(check.errorText)")
            if engine == "rocksdb" { cluster.originals = Bool.random() ? ["a"] : [] }
            try cluster.start()
        }
        #expect(try cluster.ceph("health", limit: 60).status == 0)
        print("\(rounds) kills, \(total) acknowledged changes")
    }
}
