import CephEncoding

/// Parses the option `mon_host`, which lists the monitors' addresses (src/mon/MonMap.cc).
public enum MonHost {
    /// Reads a list of addresses, separated by commas, semicolons or spaces, and of vectors of addresses in
    /// brackets: `[v2:10.0.0.1:3300,v1:10.0.0.1:6789],10.0.0.2`.
    ///
    /// Each entry is one monitor. An entry without protocol and port means both protocols at their default
    /// ports, and one with only a protocol means that protocol's default port. A default port given alone
    /// determines the protocol. At any other port a client tries both v2 and v1, and a new cluster's monitor
    /// uses v2. Duplicate monitors are dropped.
    /// - Throws: ``MonHostError`` if an entry is not an address. Names are not looked up: `resolve` does
    ///   that.
    public static func parse(
        _ text: some StringProtocol, forNewCluster isNew: Bool = false
    ) throws(MonHostError) -> [EntityAddressVector] {
        var monitors: [EntityAddressVector] = []
        for part in parts(Substring(text)) {
            if let address = EntityAddress(part) {
                monitors.add(addresses(of: address, isNew))
            } else if let vector = EntityAddressVector(part, defaultKind: .msgr2) {
                monitors.add([EntityAddressVector(vector.addresses.map(\.atItsUsualPort))])
            } else {
                let what = part.hasPrefix("[") ? "a vector of addresses" : "an address"
                throw MonHostError("mon_host: \(part) is not \(what)")
            }
        }
        return monitors
    }

    /// Resolves a list into the monitors that Ceph's client tries. It takes the two ports of a plain address or a name
    /// for two monitors, and a vector for one.
    package static func resolveAsClient(_ text: String) throws -> [EntityAddressVector] {
        try parts(Substring(text)).flatMap { part in
            let found = try resolve(String(part))
            let isVector = part.hasPrefix("[") && EntityAddress(part) == nil
            return isVector ? found : found.flatMap(\.addresses).map { EntityAddressVector([$0]) }
        }
    }

    /// Splits the text into entries. Separators within brackets do not split.
    static func parts(_ text: Substring) -> [Substring] {
        var parts: [Substring] = []
        var (start, depth) = (text.startIndex, 0)
        for index in text.indices {
            switch text[index] {
            case "[": depth += 1
            case "]": depth -= 1
            case ",", ";", " ", "\t", "\n":
                guard depth <= 0 else { continue }
                parts.append(text[start..<index])
                start = text.index(after: index)
            default: break
            }
        }
        parts.append(text[start...])
        return parts.filter { !$0.isEmpty }
    }

    private static func addresses(of address: EntityAddress, _ isNew: Bool) -> [EntityAddressVector] {
        guard address.kind == .any else { return [EntityAddressVector([address.atItsUsualPort])] }
        switch address.socket.port {
        case 0: return [address.atMonitorPorts]
        case MonitorPort.msgr2: return [EntityAddressVector([address.with(kind: .msgr2)])]
        case MonitorPort.legacy: return [EntityAddressVector([address.with(kind: .legacy)])]
        case _ where isNew: return [EntityAddressVector([address.with(kind: .msgr2)])]
        default:
            return [EntityAddress.Kind.msgr2, .legacy].map { EntityAddressVector([address.with(kind: $0)]) }
        }
    }
}

extension [EntityAddressVector] {
    /// Appends the vectors that share no address with a vector already in the array.
    mutating func add(_ more: [EntityAddressVector]) {
        for vector in more where !contains(where: { $0.addresses.contains(where: vector.addresses.contains) })
        {
            append(vector)
        }
    }
}

/// An error about an entry of `mon_host` that is invalid or cannot be resolved.
public struct MonHostError: Error, Hashable, CustomStringConvertible {
    public let description: String
    init(_ description: String) { self.description = description }
}
