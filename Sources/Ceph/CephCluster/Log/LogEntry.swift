import CephCommon
import CephEncoding

/// One line of the cluster log (src/common/LogEntry.h).
///
/// The current encoding is version 5. Before nautilus (version 4), the rank and a single address came first
/// and the name last. Version 2 had no channel, so its entries belong to `cluster`. Version 1 had no
/// envelope.
public struct LogEntry: Hashable, Sendable {
    /// The sender's cephx name, such as `mon.a`; empty before mimic.
    public var name: AuthEntityName
    /// The sender's messenger name, such as `mon.0`.
    public var rank: EntityName
    public var addresses: EntityAddressVector
    public var stamp: UTime
    public var sequence: UInt64
    public var priority: ClogType
    public var message: String
    public var channel: String

    public init(
        name: AuthEntityName = AuthEntityName(), rank: EntityName = EntityName(EntityType(rawValue: 0), 0),
        addresses: EntityAddressVector = EntityAddressVector(), stamp: UTime = .zero, sequence: UInt64 = 0,
        priority: ClogType = .debug, message: String = "", channel: String = ""
    ) {
        self.name = name
        self.rank = rank
        self.addresses = addresses
        self.stamp = stamp
        self.sequence = sequence
        self.priority = priority
        self.message = message
        self.channel = channel
    }

    /// The key by which the log detects duplicates of this entry.
    public var key: LogEntryKey { LogEntryKey(rank: rank, stamp: stamp, sequence: sequence) }
}

extension LogEntry: CephRecord {
    public static let cephTypeName = "LogEntry"

    public init(from decoder: inout CephDecoder) throws {
        self = try decoder.versioned(upTo: 6, compatSince: 2, lengthSince: 2) { version, body in
            version >= 5 ? try LogEntry(bodyFrom: &body) : try LogEntry(version: version, legacyFrom: &body)
        }
    }

    private init(bodyFrom decoder: inout CephDecoder) throws {
        name = try decoder.decode("name")
        rank = try decoder.decode("rank")
        addresses = try decoder.decode("addrs")
        stamp = try decoder.decode("stamp")
        sequence = try decoder.decode("seq")
        priority = ClogType(rawValue: try decoder.decode("prio"))
        message = try decoder.decode("msg")
        channel = try decoder.decode("channel")
    }

    private init(version: UInt8, legacyFrom decoder: inout CephDecoder) throws {
        rank = try decoder.decode("who.name")
        addresses = EntityAddressVector([try decoder.decode("who.addr")])
        stamp = try decoder.decode("stamp")
        sequence = try decoder.decode("seq")
        priority = ClogType(rawValue: try decoder.decode("prio"))
        message = try decoder.decode("msg")
        channel = version >= 3 ? try decoder.decode("channel") : LogChannel.cluster
        name = version >= 4 ? try decoder.decode("name") : AuthEntityName()
    }

    public func encode(into encoder: inout CephEncoder) {
        guard encoder.features.contains(.serverNautilus) else {
            encoder.versioned(4, compatible: 2, encodeLegacy(into:))
            return
        }
        encoder.versioned(5, compatible: 5) { body in
            body.encode(name)
            body.encode(rank)
            body.encode(addresses)
            encodeMiddle(into: &body)
            body.encode(channel)
        }
    }

    private func encodeLegacy(into body: inout CephEncoder) {
        body.encode(rank)
        body.encode(legacyAddress)
        encodeMiddle(into: &body)
        body.encode(channel)
        body.encode(name)
    }

    private func encodeMiddle(into body: inout CephEncoder) {
        body.encode(stamp)
        body.integer(sequence)
        body.integer(priority.rawValue)
        body.encode(message)
    }

    /// The single address that is encoded for pre-nautilus readers (`entity_addrvec_t::as_legacy_addr`).
    private var legacyAddress: EntityAddress {
        if let legacy = addresses.legacy { return legacy }
        let any = addresses.addresses.first { $0.kind == .any }
        return (any ?? addresses.front).with(kind: .legacy)
    }

    public func dump(to formatter: inout CephFormatter) {
        formatter.stream("name", name)
        formatter.string("rank", rankDescription)
        formatter.object("addrs") { addresses.dumpAddresses(to: &$0) }
        formatter.stream("stamp", stamp)
        formatter.int("seq", sequence)
        formatter.string("channel", channel)
        formatter.stream("priority", priority)
        formatter.string("message", message)
    }
}

extension LogEntry: CustomStringConvertible {
    /// The entry as a line of the cluster log, without a newline.
    public var description: String {
        var text: [UInt8] = []
        write(to: &text)
        return String(cephBytes: text)
    }

    /// Appends the bytes of ``description`` without creating a string, because every monitor logs a line for
    /// each command.
    package func write(to text: inout [UInt8]) {
        let space = UInt8(ascii: " ")
        stamp.write(to: &text)
        text.append(space)
        name.write(to: &text)
        text.append(text: " (")
        rank.write(as: rank.type.cephName, to: &text)
        text.append(text: ") ")
        text.append(decimal: sequence)
        text.append(text: " : ")
        text.append(text: channel)
        text.append(space)
        text.append(text: priority.description)
        text.append(space)
        text.append(text: message)
    }

    private var rankDescription: String { rank.logDescription }
}

extension EntityName {
    /// The name as Ceph prints it, for any entity type.
    var logDescription: String {
        var text: [UInt8] = []
        write(as: type.cephName, to: &text)
        return String(cephBytes: text)
    }
}

extension EntityAddressVector {
    /// `entity_addrvec_t::dump`
    package func dumpAddresses(to formatter: inout CephFormatter) {
        formatter.array("addrvec") { array in
            for address in addresses {
                array.object("addr") { section in
                    section.string("type", address.kindName)
                    section.stream("addr", address.socket)
                    section.int("nonce", address.nonce)
                }
            }
        }
    }
}

extension EntityAddress {
    fileprivate var kindName: String {
        switch kind {
        case .some(.none): "none"
        case .legacy: "v1"
        case .msgr2: "v2"
        case .any: "any"
        case .cidr: "cidr"
        case nil: "???"
        }
    }
}

/// The unique identity of a log entry: its sender's rank, its time stamp and its sequence number (u64).
public struct LogEntryKey: Hashable, Sendable {
    public var rank: EntityName
    public var stamp: UTime
    public var sequence: UInt64

    public init(rank: EntityName, stamp: UTime, sequence: UInt64) {
        self.rank = rank
        self.stamp = stamp
        self.sequence = sequence
    }
}

extension LogEntryKey: CephRecord {
    public static let cephTypeName = "LogEntryKey"

    public init(from decoder: inout CephDecoder) throws {
        rank = try decoder.decode("rank")
        stamp = try decoder.decode("stamp")
        sequence = try decoder.decode("seq")
    }

    public func encode(into encoder: inout CephEncoder) {
        encoder.encode(rank)
        encoder.encode(stamp)
        encoder.integer(sequence)
    }

    public func dump(to formatter: inout CephFormatter) {
        formatter.string("rank", rank.logDescription)
        formatter.stream("stamp", stamp)
        formatter.int("seq", sequence)
    }
}
