import CephEncoding

// Record conformances for the types of CephEncoding, with the names and dumps that Ceph's tools give them.

extension UTime: CephRecord {
    public static let cephTypeName = "utime_t"

    public func dump(to formatter: inout CephFormatter) {
        formatter.int("seconds", seconds)
        formatter.int("nanoseconds", nanoseconds)
    }
}

extension CephUUID: CephRecord {
    public static let cephTypeName = "uuid_d"

    public func dump(to formatter: inout CephFormatter) {
        formatter.stream("uuid", self)
    }
}

extension EntityName: CephRecord {
    public static let cephTypeName = "entity_name_t"

    public func dump(to formatter: inout CephFormatter) {
        formatter.string("type", type.name)
        formatter.int("num", UInt64(bitPattern: number))
    }
}

extension EntityAddress: CephRecord {
    public static let cephTypeName = "entity_addr_t"

    public func dump(to formatter: inout CephFormatter) {
        formatter.string("type", kindName)
        formatter.string("addr", writeSocket)
        formatter.int("nonce", nonce)
    }

    private var kindName: String {
        switch kind {
        case .some(.none): "none"
        case .legacy: "v1"
        case .msgr2: "v2"
        case .any: "any"
        case .cidr: "cidr"
        case nil: "???"
        }
    }

    /// Writes the socket address as 16.2 prints it, even if it is blank.
    private func writeSocket(to text: inout [UInt8]) {
        guard socket.family == 0 else { return socket.write(to: &text) }
        text.append(text: "(unrecognized address family 0)")
    }

    /// `127.0.0.1:6800/14403`, as before nautilus (`get_legacy_str`).
    package func writeLegacy(to text: inout [UInt8]) {
        writeSocket(to: &text)
        text.append(UInt8(ascii: "/"))
        text.append(decimal: nonce)
    }

    public var legacyDescription: String {
        var text: [UInt8] = []
        writeLegacy(to: &text)
        return String(cephBytes: text)
    }
}

extension EntityAddressVector: CephRecord {
    public static let cephTypeName = "entity_addrvec_t"

    public func dump(to formatter: inout CephFormatter) {
        formatter.dump("addrvec", each: "addr", addresses)
    }
}
