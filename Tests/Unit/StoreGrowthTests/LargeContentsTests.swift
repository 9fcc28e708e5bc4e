import CephCluster
import CephCommon
import CephEncoding
import MonitorStore
import NIOCore
import StoreGrowth
import Testing
import ToolAdvice

/// Tests the explanation of a store that is filled with log entries or large values.
@Suite struct LargeContentsTests {
    private let store = MemoryStore()

    private func put(_ prefix: String, _ key: String, _ value: ByteBuffer) throws {
        var transaction = StoreTransaction()
        transaction.put(prefix, key, value)
        try store.apply(transaction)
    }

    private func reasons(onDisk: UInt64? = nil) throws -> [GrowthReason] {
        try GrowthReport(store, StoreUsage(store), onDisk: onDisk).reasons
    }

    private func audit(from address: String, _ command: String) -> LogEntry {
        LogEntry(
            name: AuthEntityName(.mon, "a"),
            message: "from='client.? \(address)' entity='client.admin' cmd=[{\(command)}]: dispatch",
            channel: "audit")
    }

    @Test func `the example of a flood is not the command of a bystander with the same key`() throws {
        let flood = audit(
            from: "10.0.0.1:0/1", #""prefix":"log","logtext":"\#(String(repeating: "x", count: 9000))""#)
        let bystander = audit(from: "10.0.0.2:0/2", #""prefix":"osd set""#)
        for version in 1...150 {
            let value = CephEncoder.encode(LogVersion([bystander, flood, bystander]))
            var change = StoreTransaction()
            change.put("logm", "\(version)", value)
            try store.apply(change)
            try put("paxos", "\(version)", change.encoded())
        }
        let reason = try #require(reasons().first)
        #expect(
            reason.sentence.contains(
                #"100% of its text comes from client.admin, such as "from='client.? 10.0.0.1"#))
        #expect(reason.advice.description.contains("10.0.0.1:0/1"))
        // The Paxos log has a second copy.
        #expect((2_400_000...2_800_000).contains(reason.freedBytes ?? 0))
    }

    @Test func `a log of ordinary entries is no flood`() throws {
        let entry = CephEncoder.encode(audit(from: "10.0.0.2:0/2", #""prefix":"osd set""#))
        for number in 1...8000 { try put("logm", "audit/\(number)", entry) }
        #expect(try StoreUsage(store).bytes > 1 << 20)
        #expect(try reasons() == [])
    }

    @Test(arguments: [("mgr/crash/crash/", "mgr/crash"), ("blobs/", "blobs"), ("blob", "blob")])
    func `large config keys are attributed to their owner`(start: String, owner: String) throws {
        let value = ByteBuffer(repeating: 1, count: 1 << 20)
        for number in 0..<20 { try put("mon_config_key", "\(start)\(number)", value) }
        try put("mon_config_key", "mgr/other/key", value)
        let reason = try #require(reasons().first)
        #expect(reason.sentence.hasSuffix("the largest share is under '\(owner)' (20 MiB)"))
        #expect(reason.effect == "frees about 20 MiB, once that data is erased and the store is compacted")
    }

    @Test func `large changes are attributed to the owners of their keys`() throws {
        var change = StoreTransaction()
        change.put("mon_config_key", "mgr/devicehealth/sda", ByteBuffer(repeating: 1, count: 1 << 20))
        change.put("osdmap", "1", ByteBuffer(repeating: 0, count: 1000))
        let value = change.encoded()
        for version in 1...40 { try put("paxos", "\(version)", value) }
        let reason = try #require(reasons().first)
        #expect(
            reason.sentence
                == "the last 40 Paxos versions use 40 MiB; the largest share is for 'mon_config_key/mgr/devicehealth' (40 MiB)"
        )
        #expect(reason.advice.description.contains("writes many large values"))
    }

    @Test func `files that are much larger than the live data are reclaimable`() throws {
        #expect(try reasons(onDisk: 1 << 20) == [])
        #expect(try reasons(onDisk: 30 << 20).map(\.effect) == ["frees about 30 MiB"])
    }
}
