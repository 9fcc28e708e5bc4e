import CephEncoding

/// Subscribes the sender to updates of maps (src/messages/MMonSubscribe.h).
package struct MMonSubscribe: CephMessage, Equatable {
    package static let type = MessageType.monSubscribe
    package static let headVersion: UInt16 = 3
    package static let compatVersion: UInt16 = 1
    package static let access = MessageAccess.anyone(further: "what each subscription needs")

    /// `struct ceph_mon_subscribe_item`
    package struct Item: Hashable, Sendable {
        /// The first version that the subscriber wants.
        package var start: UInt64
        /// Subscription flags. `CEPH_SUBSCRIBE_ONETIME` ends the subscription after one update.
        package var flags: UInt8

        package static let oneTime: UInt8 = 1

        package init(start: UInt64 = 0, flags: UInt8 = 0) {
            self.start = start
            self.flags = flags
        }

        package var isOneTime: Bool { flags & Self.oneTime != 0 }
    }

    /// The subscriptions by name: `osdmap`, `monmap`, `mgrmap`, …
    package var what: CephMap<String, Item>
    package var hostname: String

    package init(
        what: CephMap<String, Item> = [:], hostname: String = ""
    ) {
        self.what = what
        self.hostname = hostname
    }
}

extension MMonSubscribe {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        // The oldest encoding was sent as version 0 as well as 1.
        if version < 2 {
            what = try decoder.decode("what", as: CephMap<String, OldItem>.self).mapValues(\.item)
        } else {
            what = try decoder.decode("what")
        }
        hostname = version >= 3 ? try decoder.decode("hostname") : ""
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        guard encoder.features.contains(.subscribe2) else {
            encoder.encode(what.mapValues(OldItem.init))
            return MessageVersion(version: 0, compatible: 1)
        }
        encoder.encode(what)
        encoder.encode(hostname)
        return Self.current
    }
}

extension MMonSubscribe: CustomStringConvertible {
    package var description: String { "mon_subscribe(\(what.streamText))" }
}

extension MMonSubscribe.Item: CephCodable {
    package init(from decoder: inout CephDecoder) throws {
        start = try decoder.decode("start")
        flags = try decoder.decode("flags")
    }

    package func encode(into encoder: inout CephEncoder) {
        encoder.integer(start)
        encoder.integer(flags)
    }
}

extension MMonSubscribe.Item: CustomStringConvertible {
    package var description: String { "\(start)\(isOneTime ? "" : "+")" }
}

/// `struct ceph_mon_subscribe_item_old`, which gives the version that the sender has instead of the first
/// that it wants.
private struct OldItem: CephCodable {
    var have: UInt64
    var isOneTime: Bool

    init(_ item: MMonSubscribe.Item) {
        have = item.start == 0 ? 0 : item.start - 1
        isOneTime = item.isOneTime
    }

    var item: MMonSubscribe.Item {
        let flags = isOneTime ? MMonSubscribe.Item.oneTime : 0
        return MMonSubscribe.Item(start: have == 0 ? 0 : have &+ 1, flags: flags)
    }

    init(from decoder: inout CephDecoder) throws {
        try decoder.skip(8)
        have = try decoder.decode("have")
        isOneTime = try decoder.decode("onetime")
    }

    func encode(into encoder: inout CephEncoder) {
        encoder.integer(UInt64(0))
        encoder.integer(have)
        encoder.encode(isOneTime)
    }
}
