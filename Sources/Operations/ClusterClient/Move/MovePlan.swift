import CephCluster
import CephEncoding

/// The address changes of a ``MonitorMove``, in the order that disturbs the quorum least.
package struct MovePlan {
    package struct Step: Equatable {
        let name: String
        let old: EntityAddressVector
        let new: EntityAddressVector
        /// Whether the monitor is a ceph-mon, which exits when its address changes.
        let needsRestart: Bool
    }

    package private(set) var steps: [Step] = []
    private let state: ObservedQuorum

    /// - Throws: ``InvalidRequest`` if a monitor is out of quorum, or a destination is invalid or in use.
    init(_ destinations: [String], _ state: ObservedQuorum) throws {
        self.state = state
        let map = state.map
        let missing = map.ranks.filter { !state.members.contains($0) }
        guard missing.isEmpty else {
            throw InvalidRequest(
                "cannot move monitors while some are out of quorum (mon.\(missing.joined(separator: ", mon."))); "
                    + "start them first, or remove them if they are permanently lost")
        }
        let wanted = try Self.wanted(destinations, map)
        // Another monitor's old address counts as taken too, because that monitor may still be listening on it.
        for (name, new) in wanted {
            for other in map.monitors.values where other.name != name {
                let taken = [other.publicAddresses, wanted[other.name]].compactMap { $0 }.flatMap(\.addresses)
                if let address = new.addresses.first(where: { own in
                    taken.contains { $0.socket == own.socket }
                }) {
                    throw InvalidRequest(
                        "cannot move mon.\(name) to \(address): mon.\(other.name) has or would get that address; nothing was changed"
                    )
                }
            }
        }
        // The leader moves last, because every change of leader stalls clients briefly.
        let order = map.ranks.filter { $0 != state.leader } + map.ranks.filter { $0 == state.leader }
        for name in order {
            guard let new = wanted[name], let old = map.monitors[name]?.publicAddresses, new != old else {
                continue
            }
            steps.append(
                Step(name: name, old: old, new: new, needsRestart: state.cephMonitors.contains(name)))
        }
    }

    /// Whether monitors can keep listening on their old addresses. ceph-mon cannot.
    package var canKeepOldAddresses: Bool { state.cephMonitors.isEmpty }

    /// Describes the plan for the operator.
    /// - Parameter duration: how long old addresses stay open, as the operator typed it; nil if they are closed at once.
    package func text(keepingOldFor duration: String?) -> String {
        guard !steps.isEmpty else { return "All monitors already have these addresses." }
        var lines = ["The monitors move in this order, each after the previous one has rejoined the quorum:"]
        for step in steps {
            let note = step.name == state.leader && state.map.count > 1 ? "  (the leader moves last)" : ""
            lines.append("  mon.\(step.name)  \(step.old)  ->  \(step.new)\(note)")
        }
        if state.map.count < 3 {
            lines.append(
                "With \(state.map.count == 1 ? "one monitor" : "two monitors"), each step briefly interrupts the quorum, "
                    + "and clients wait.")
        }
        if let duration, canKeepOldAddresses {
            lines.append(
                "Each monitor keeps listening on its old address until that has been unused for \(duration).")
        }
        let restarting = steps.filter(\.needsRestart).map { "mon.\($0.name)" }
        if !restarting.isEmpty {
            lines.append(
                "\(restarting.joined(separator: ", ")): ceph-mon exits when its address changes, and does not keep its old "
                    + "address. Start it again when prompted: systemctl start ceph-mon@NAME")
        }
        return lines.joined(separator: "\n")
    }

    private static func wanted(_ destinations: [String], _ map: MonMap) throws -> [String:
        EntityAddressVector]
    {
        if destinations.count == 1, destinations[0].contains("/"), !destinations[0].contains("=") {
            let network = try NetworkPrefix(destinations[0])
            return try Dictionary(
                uniqueKeysWithValues: map.monitors.values.map {
                    ($0.name, try network.moving($0.publicAddresses))
                })
        }
        var wanted: [String: EntityAddressVector] = [:]
        for destination in destinations {
            let pair = destination.split(separator: "=", maxSplits: 1).map(String.init)
            guard pair.count == 2 else {
                throw InvalidRequest(
                    "invalid destination '\(destination)': expected NAME=ADDRESS, or one network such as 10.1.0.0/24"
                )
            }
            guard let info = map.monitors[pair[0]] else {
                throw InvalidRequest(
                    "mon.\(pair[0]) does not exist; the monitors are \(map.ranks.joined(separator: ", "))")
            }
            guard wanted[pair[0]] == nil else {
                throw InvalidRequest("mon.\(pair[0]) is given more than once")
            }
            guard let given = EntityAddressVector(pair[1]), let first = given.addresses.first,
                !given.addresses.contains(where: \.socket.isBlank)
            else {
                throw InvalidRequest(
                    "invalid address '\(pair[1])': expected one such as 10.1.0.2 or [v2:10.1.0.2:3300]")
            }
            // An address without a port keeps the monitor's current ports.
            let hasNoPort = given.addresses.count == 1 && first.socket.port == 0
            wanted[pair[0]] = hasNoPort ? info.publicAddresses.at(host: first.socket) : given
        }
        return wanted
    }
}

/// A network to which addresses move with their host bits unchanged: in 10.1.0.0/24, 10.0.0.7 becomes 10.1.0.7.
struct NetworkPrefix {
    private let bytes: [UInt8]
    private let length: Int
    private let text: String

    init(_ text: String) throws {
        let parts = text.split(separator: "/", maxSplits: 1).map(String.init)
        let host =
            parts.first.flatMap { SocketAddress($0.contains(":") ? "[\($0)]:0" : "\($0):0") }?.host ?? []
        guard parts.count == 2, let length = Int(parts[1]), !host.isEmpty,
            (1..<host.count * 8).contains(length)
        else { throw InvalidRequest("invalid network '\(text)': expected one such as 10.1.0.0/24") }
        (bytes, self.length, self.text) = (host, length, text)
    }

    func moving(_ old: EntityAddressVector) throws -> EntityAddressVector {
        guard let host = old.addresses.first?.socket.host, host.count == bytes.count else {
            throw InvalidRequest(
                "cannot move \(old) to \(text): the address family differs; pass NAME=ADDRESS for each monitor"
            )
        }
        let new = host.indices.map { index in
            let bits = min(max(length - index * 8, 0), 8)
            let mask = UInt8(truncatingIfNeeded: 0xff00 >> bits)
            return bytes[index] & mask | host[index] & ~mask
        }
        let name = new.count == 4 ? new.map(String.init).joined(separator: ".") : Self.text(ofIPv6: new)
        guard let socket = SocketAddress("\(name):0") else {
            throw InvalidRequest("invalid address '\(name)'")
        }
        return old.at(host: socket)
    }

    private static func text(ofIPv6 bytes: [UInt8]) -> String {
        let groups = stride(from: 0, to: bytes.count, by: 2).map {
            String(UInt16(bytes[$0]) << 8 | UInt16(bytes[$0 + 1]), radix: 16)
        }
        return "[\(groups.joined(separator: ":"))]"
    }
}

extension EntityAddressVector {
    /// Returns these addresses with another host, keeping their protocols and ports.
    fileprivate func at(host: SocketAddress) -> EntityAddressVector {
        EntityAddressVector(
            addresses.map { old in
                var new = old
                new.socket = host
                new.socket.port = old.socket.port
                return new
            })
    }
}
