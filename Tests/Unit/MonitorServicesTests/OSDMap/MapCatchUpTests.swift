import CephCommon
import CephEncoding
import CephMessages
import CephPlacement
import MonitorStore
import TestClusters
import Testing

@testable import CephCommands
@testable import MonitorServices

/// A subscriber that lacks many OSD maps gets them in batches, and each map once.
@Suite struct MapCatchUpTests {

    private func world(_ settings: [String: String]) throws -> OSDCluster {
        let world = try OSDCluster(osds: 1, settings: settings)
        for number in 0..<12 {
            _ = try world.monitor.ask(number % 2 == 0 ? "osd set" : "osd unset", ["key": .string("noout")])
        }
        return world
    }

    private func epochs(_ messages: [any CephMessage]) -> [[UInt32]] {
        messages.compactMap { $0 as? MOSDMap }.map { Array($0.incrementalMaps.keys) }
    }

    @Test(arguments: [(["osd_map_message_max": "5"], 5), (["osd_map_message_max_bytes": "1"], 1)])
    func `a one-time subscription gets one message`(_ settings: [String: String], _ most: Int) throws {
        let count = UInt32(most)
        let world = try world(settings)
        let session = world.session(EntityName(.client, 7), EntityAddressVector())
        for start in [2, 2 + count] {
            let once = MMonSubscribe(what: [
                "osdmap": .init(start: UInt64(start), flags: MMonSubscribe.Item.oneTime)
            ])
            #expect(epochs(try world.tell(once, from: session)) == [Array(start..<start + count)])
        }
    }

    /// The messages for a one-time subscriber with the feature bits of Linux 6.1.
    private func messagesForKernel(from start: UInt32, in world: OSDCluster) throws -> [MOSDMap] {
        let session = world.session(EntityName(.client, 7), EntityAddressVector())
        session.features = CephFeatures(rawValue: 0x2f01_8fb8_7aa4_aafe)
        let item = MMonSubscribe.Item(start: UInt64(start), flags: MMonSubscribe.Item.oneTime)
        let replies = try world.tell(MMonSubscribe(what: ["osdmap": item]), from: session, wait: .seconds(20))
        #expect(session.subscriptions.isEmpty)
        return replies.compactMap { $0 as? MOSDMap }
    }

    private func edit(_ world: OSDCluster, _ change: (inout StoreTransaction) throws -> Void) throws {
        var transaction = StoreTransaction()
        try change(&transaction)
        try world.environment.memory.apply(transaction)
        world.monitor.services.osdMaps.publisher.dropCachedMessages()
    }

    @Test(arguments: [["osd_map_message_max": "5"], ["osd_map_message_max_bytes": "1"]])
    func `the kernel gets all the maps that it lacks for one request`(_ settings: [String: String]) throws {
        let world = try world(settings)
        let messages = try messagesForKernel(from: 2, in: world)
        #expect(messages.count > 1)
        #expect(epochs(messages).flatMap(\.self) == Array(2...world.map.epoch))
    }

    @Test func `a one-time subscriber of trimmed maps gets the oldest full map and the next batch`() throws {
        let world = try world(["osd_map_message_max": "5"])
        world.monitor.services.osdMaps.firstCommitted = 4
        let session = world.session(EntityName(.client, 7), EntityAddressVector())
        let once = MMonSubscribe(what: ["osdmap": .init(start: 2, flags: MMonSubscribe.Item.oneTime)])
        let messages = try world.tell(once, from: session, wait: .zero).compactMap { $0 as? MOSDMap }
        #expect(messages.map { Array($0.maps.keys) } == [[4], []])
        #expect(epochs(messages) == [[], Array(5...9)])
    }

    /// Version 0.11.0 has stored such incrementals.
    @Test func `an incremental that holds a full map is sent as an incremental`() throws {
        let world = try world([:])
        let service = world.monitor.services.osdMaps
        var incremental = try OSDMap.Incremental.decode(from: try #require(try service.value(5)))
        incremental.fullMap = try #require(try service.value("full_5"))
        let bytes = incremental.encodedWithCRC(features: incremental.encodeFeatures).bytes
        try edit(world) { $0.put(service.name, 5, bytes) }
        #expect(epochs(try messagesForKernel(from: 2, in: world)) == [Array(2...world.map.epoch)])
    }

    @Test func `the full map of an epoch without an incremental has a message of its own`() throws {
        let world = try world([:])
        try edit(world) { $0.erase("osdmap", "5") }
        let messages = try messagesForKernel(from: 2, in: world)
        #expect(messages.map { Array($0.maps.keys) } == [[], [5], []])
        #expect(epochs(messages) == [[2, 3, 4], [], Array(6...world.map.epoch)])
    }

    @Test func `OSDs that lack the same epochs share one encoding, until the next epoch`() throws {
        let world = try world([:])
        func catchUp(from start: UInt64) throws -> MOSDMap {
            let once = MMonSubscribe(what: ["osdmap": .init(start: start, flags: MMonSubscribe.Item.oneTime)])
            let session = world.session(EntityName(.osd, 0), EntityAddressVector())
            return try #require(try world.tell(once, from: session).compactMap { $0 as? MOSDMap }.first)
        }
        let (first, other, second) = (try catchUp(from: 3), try catchUp(from: 4), try catchUp(from: 3))
        #expect(first.forms != nil && first.forms === second.forms)
        #expect(other.firstEpoch == 4 && other.forms !== first.forms)
        _ = try world.monitor.ask("osd set", ["key": .string("noout")])
        #expect(try catchUp(from: 3).lastEpoch == first.lastEpoch + 1)
    }

    @Test func `a continuous subscription catches up in batches`() throws {
        let world = try world(["osd_map_message_max_bytes": "1"])
        let session = world.session(EntityName(.client, 7), EntityAddressVector())
        let subscription = MMonSubscribe(what: ["osdmap": .init(start: 2)])
        #expect(epochs(try world.tell(subscription, from: session, wait: .zero)) == [[2]])
        try world.environment.advance(by: .seconds(20))
        let sent = world.environment.sent.filter { $0.connection == session.connection }.map(\.message.body)
        #expect(epochs(sent).flatMap(\.self) == Array(2...world.map.epoch))
    }
}
