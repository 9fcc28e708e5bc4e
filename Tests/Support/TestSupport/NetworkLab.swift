import Foundation

/// Simulates hosts as network namespaces on one bridge, with links that can be cut in either direction. The
/// namespaces are deleted when this object is released.
package final class NetworkLab {
    /// Whether namespaces can be created, which needs root and kernel support.
    package static let isPossible: Bool = {
        guard getuid() == 0, Program.installed("ip") != nil else { return false }
        let probe = "sm-probe-\(getpid())"
        guard (try? ip("netns", "add", probe)) != nil else { return false }
        return (try? ip("netns", "del", probe)) != nil
    }()

    private let names: [String]
    private let prefix = "sm\(getpid())"
    private let network = "10.\(200 + Int(getpid()) % 50).\(Int(getpid()) / 50 % 250)"
    private var cuts: [(host: String, target: String)] = []

    package init(_ names: [String]) throws {
        self.names = names
        try Self.ip("link", "add", prefix, "type", "bridge")
        try Self.ip("addr", "add", "\(network).254/24", "dev", prefix)
        try Self.ip("link", "set", prefix, "up")
        for name in names {
            let (namespace, outside) = (namespace(name), "\(prefix)\(name)")
            try Self.ip("netns", "add", namespace)
            try Self.ip(
                "link", "add", outside, "type", "veth", "peer", "name", "eth0", "netns", namespace)
            try Self.ip("link", "set", outside, "master", prefix, "up")
            try inside(name, "addr", "add", "\(address(name))/24", "dev", "eth0")
            try inside(name, "link", "set", "eth0", "up")
            try inside(name, "link", "set", "lo", "up")
        }
    }

    deinit {
        for name in names { _ = try? Self.ip("netns", "del", namespace(name)) }
        _ = try? Self.ip("link", "del", prefix)
    }

    package func namespace(_ name: String) -> String { "\(prefix)-\(name)" }

    package func address(_ name: String) -> String {
        "\(network).\((names.firstIndex(of: name) ?? 0) + 1)"
    }

    /// Drops the packets from one host to another, by sending them to an unused MAC address.
    package func cut(_ host: String, _ target: String) throws {
        try inside(
            host, "neigh", "replace", address(target), "lladdr", "02:00:00:00:00:99", "nud", "permanent",
            "dev", "eth0")
        cuts.append((host, target))
    }

    /// Cuts the links between a host and others in both directions. The host stays reachable from outside the
    /// lab.
    package func isolate(_ host: String, from others: [String]) throws {
        for other in others {
            try cut(host, other)
            try cut(other, host)
        }
    }

    /// Takes a host's link down, as if its cable were unplugged.
    package func unplug(_ host: String) throws { try Self.ip("link", "set", "\(prefix)\(host)", "down") }
    package func plug(_ host: String) throws { try Self.ip("link", "set", "\(prefix)\(host)", "up") }

    package func heal() throws {
        for (host, target) in cuts { try inside(host, "neigh", "del", address(target), "dev", "eth0") }
        cuts = []
    }

    private func inside(_ name: String, _ arguments: String...) throws {
        try Self.ip(arguments: ["-n", namespace(name)] + arguments)
    }

    private static func ip(_ arguments: String...) throws { try ip(arguments: arguments) }

    private static func ip(arguments: [String]) throws {
        let result = try Program.run("ip", arguments, limit: 20)
        guard result.status == 0 else {
            throw OwnCluster.Failure(
                description: "ip \(arguments.joined(separator: " ")): \(result.errorText)")
        }
    }
}
