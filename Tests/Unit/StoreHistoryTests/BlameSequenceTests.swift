import CephCluster
import CephCommon
import CephEncoding
import CephPlacement
import MonitorStore
import NIOCore
import Testing

@testable import StoreBlame

/// Several changes of one field, and values whose changes are no longer recorded.
struct BlameSequenceTests {
    private var story: OSDMapStory

    init() throws {
        story = try OSDMapStory()
        try log("the log begins")
    }

    private func log(_ message: String) throws {
        var entry = LogEntry(message: message, channel: "audit")
        entry.stamp = HistoryStore.time(story.map.epoch)
        try story.store.commit("logm", UInt64(story.map.epoch), LogVersion([entry]))
    }

    private mutating func reweight(to weight: Float, by entity: String) throws {
        var crush = CrushMap()
        crush.typeNames = story.map.crush.typeNames
        try crush.insertItem(0, weight: weight, name: "osd.0", at: ["host": "h1", "root": "default"])
        try story.commit { $0.crush = crush.encoded() }
        let command = #"{"prefix": "osd crush reweight", "name": "osd.0", "weight": \#(weight)}"#
        try log("from='client.?' entity='\(entity)' cmd='[\(command)]': finished")
    }

    private func blame(_ words: String...) throws -> (shown: [BlamedChange], omitted: Int) {
        try Blame(BlameSubject(words), in: story.store.store).changes(last: 3)
    }

    @Test mutating func `The changes of an OSD's CRUSH weight are listed newest first`() throws {
        try reweight(to: 2, by: "client.bob")
        try reweight(to: 3, by: "mgr.x")
        let changes = try blame("osd", "0").shown.filter { $0.part == "weight" }
        #expect(changes.map(\.title) == ["weight 2 → 3", "weight 1 → 2", "weight none → 1"])
        #expect(
            changes.dropFirst().first?.culprits == [
                "client.bob (client.?): ceph osd crush reweight osd.0 2.0"
            ])
    }

    @Test mutating func `No number of changes by daemons hides the last change by a client`() throws {
        try reweight(to: 2, by: "client.bob")
        for weight in 3...9 { try reweight(to: Float(weight), by: "mgr.x") }
        let changes = try blame("osd", "0", "weight")
        #expect(changes.shown.map(\.new) == ["9", "8", "7", "2"])
        #expect(changes.omitted == 5)
    }

    @Test mutating func `An OSD exists from its creation until its removal`() throws {
        // The fields that `osd new` and `osd rm` set.
        try story.commit {
            $0.newWeight[3] = OSDWeight.in
            $0.newState[3] = .new
            $0.newUUID[3] = CephUUID(high: 3, low: 3)
        }
        let state = story.map.state(of: 3)
        try story.commit {
            $0.newState[3] = state
            $0.newUUID[3] = .zero
        }
        #expect(try blame("osd", "3", "exists").shown.map(\.new) == [nil, "yes"])
        #expect(try blame("osd", "3", "reweight").shown.map(\.new) == [nil, "1"])
    }

    @Test func `An OSD that never existed has no changes`() throws {
        #expect(try blame("osd", "7").shown.isEmpty)
    }

    @Test func `A value without a recorded change is reported as unchanged`() throws {
        try story.store.commit(
            ("mon_config_key", "config/osd/debug_ms", ByteBuffer(string: "1/5")),
            ("mon_config_key", "color", ByteBuffer(string: "blue")))
        try story.store.commit("kv", 1, KeyValueVersion())
        let changes = try blame("config", "debug_ms").shown + blame("config-key", "color").shown
        #expect(changes.map(\.title) == ["osd debug_ms 1/5", "value 4 bytes"])
        #expect(changes.allSatisfy { $0.verdict == nil })
    }
}
