import CephEncoding
import CephMessages
import Foundation
import NIOConcurrencyHelpers
import NIOCore
import SeededRandom
import TestSupport
import Testing

/// Writes `config-key` keys, remembers what the monitors have acknowledged, and checks later reads against
/// that record.
final class KeyLedger: Sendable {
    private let fsid: CephUUID
    private let identity: DirectClient.Identity
    private let addresses: [String: EntityAddress]
    /// The seed of each key's value.
    private let ledger = NIOLockedValueBox<[String: UInt64]>([:])
    private let globalIDs = NIOLockedValueBox<Set<UInt64>>([])

    init(of cluster: OwnCluster, fsid: String) throws {
        self.fsid = try #require(CephUUID(fsid))
        identity = try .admin(of: cluster)
        addresses = try Dictionary(
            uniqueKeysWithValues: zip(cluster.names, cluster.addresses).map { name, text in
                (name, try #require(EntityAddressVector(text)).front)
            })
    }

    var acknowledged: [String: ByteBuffer] { ledger.withLockedValue { $0 }.mapValues(Self.value) }
    var clientCount: Int { globalIDs.withLockedValue { $0.count } }

    /// Generates up to 16 KiB of incompressible data.
    private static func value(_ seed: UInt64) -> ByteBuffer {
        var random = SeededRandom(seed: seed)
        var value = ByteBuffer()
        let block = ByteBuffer(
            bytes: (0..<16).flatMap { _ in withUnsafeBytes(of: random.next()) { Array($0) } })
        for _ in 0...random.next() % 120 {
            value.writeInteger(random.next())
            value.writeImmutableBuffer(block)
        }
        return value
    }

    /// Connects as a new client, whose global id must be new too.
    private func connect(to name: String, within limit: TimeAmount) async -> DirectClient? {
        guard let address = addresses[name],
            let client = await DirectClient.connected(identity, to: address, within: limit)
        else { return nil }
        let isNew = globalIDs.withLockedValue { $0.insert(client.globalID).inserted }
        #expect(isNew, "mon.\(name) has issued the global id \(client.globalID) again")
        return client
    }

    /// Writes the keys in turn, until one is not acknowledged or the task is cancelled.
    /// - Returns: the number of acknowledged writes.
    @discardableResult
    func write(_ keys: [String], via name: String) async -> Int {
        guard let client = await connect(to: name, within: .seconds(20)) else { return 0 }
        var count = 0
        for key in keys where !Task.isCancelled {
            let seed = UInt64.random(in: 0...UInt64.max)
            // Until the reply arrives, either value is right.
            ledger.withLockedValue { $0[key] = nil }
            let reply = await client.command(
                #"{"prefix":"config-key set","key":"\#(key)"}"#, input: Self.value(seed), of: fsid,
                within: .seconds(20))
            guard reply?.result == 0 else { break }
            ledger.withLockedValue { $0[key] = seed }
            count += 1
        }
        await client.shutDown()
        return count
    }

    /// Lists and reads all acknowledged keys. A wrong value or a missing key fails the test.
    /// - Returns: false if the monitor stopped replying, or replied with an I/O error.
    func read(via name: String, within limit: TimeAmount, _ context: String) async -> Bool {
        guard let client = await connect(to: name, within: limit) else { return false }
        let isComplete = await read(with: client, within: limit, "\(context), mon.\(name)")
        await client.shutDown()
        return isComplete
    }

    private func read(with client: DirectClient, within limit: TimeAmount, _ context: String) async -> Bool {
        let expected = acknowledged
        guard let list = await client.command(#"{"prefix":"config-key ls"}"#, of: fsid, within: limit),
            list.result == 0
        else { return false }
        let listed = (try? JSONDecoder().decode([String].self, from: Data(list.data.readableBytesView))) ?? []
        #expect(Set(expected.keys).subtracting(listed) == [], "\(context): keys are not listed")
        for (key, value) in expected {
            let command = #"{"prefix":"config-key get","key":"\#(key)"}"#
            guard let reply = await client.command(command, of: fsid, within: limit), reply.result != -EIO
            else {
                return false
            }
            let isRight = reply.result == 0 && reply.data == value
            #expect(isRight, "\(context): \(key) is wrong, with status \(reply.result)")
        }
        return true
    }

    /// Reads everything through one monitor, and starts over while it is not in a quorum.
    func verify(via name: String, of cluster: OwnCluster, _ context: String) async throws {
        try await eventually("\(context): mon.\(name) serves reads \(cluster.exits)", every: 0.02) {
            await read(via: name, within: .seconds(10), context)
        }
    }
}

extension OwnCluster {
    /// Small write buffers and a short Paxos log make log switches, compactions and full syncs frequent.
    static let busyStoreOptions = """
        leveldb_write_buffer_size = 262144
        mon_rocksdb_options = write_buffer_size=262144,compression=kNoCompression
        paxos_min = 20
        paxos_trim_min = 10
        paxos_service_trim_min = 10
        mon_max_log_epochs = 20
        mon_tick_interval = 1
        mon_probe_timeout = 0.3
        mon_election_timeout = 1
        mon_data_avail_crit = 0
        mon_data_reserve = 0
        """

    /// The corrupt stores that a monitor's self-repair has kept.
    func corruptStores(_ name: String) throws -> [String] {
        try FileManager.default.contentsOfDirectory(atPath: dataDirectory(name))
            .filter { $0.hasPrefix("store.db.corrupt-") }.map { "\(dataDirectory(name))/\($0)" }
    }
}
