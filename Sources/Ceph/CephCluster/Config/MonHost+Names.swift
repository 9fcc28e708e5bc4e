import CephEncoding
import SystemSupport

extension MonHost {
    /// Parses `mon_host` as `parse` does, and resolves host names (`resolve_addrs`,
    /// src/common/hostname.cc). Each address of a name counts as a monitor.
    /// - Throws: ``MonHostError`` if a name does not resolve.
    public static func resolve(
        _ text: some StringProtocol, forNewCluster isNew: Bool = false
    ) throws(MonHostError) -> [EntityAddressVector] {
        var monitors: [EntityAddressVector] = []
        for part in parts(Substring(text)) {
            guard let (prefix, name, port) = named(part) else {
                monitors.add(try parse(part, forNewCluster: isNew))
                continue
            }
            let addresses = NameService.system.addresses(of: String(name)).map {
                $0.contains(":") ? "[\($0)]" : $0
            }
            guard !addresses.isEmpty else { throw MonHostError("mon_host: the name \(name) has no address") }
            for address in addresses {
                monitors.add(try parse("\(prefix)\(address)\(port)", forNewCluster: isNew))
            }
        }
        return monitors
    }

    /// Splits `v2:host:3300` into protocol prefix, host name and port; nil if the text is already an address.
    private static func named(_ part: Substring) -> (prefix: Substring, name: Substring, port: Substring)? {
        guard !part.hasPrefix("["), EntityAddress(part) == nil else { return nil }
        var rest = part
        var prefix = rest.prefix(0)
        if rest.hasPrefix("v1:") || rest.hasPrefix("v2:") {
            prefix = rest.prefix(3)
            rest = rest.dropFirst(3)
        }
        let name = rest.prefix { $0 != ":" && $0 != "/" }
        return name.isEmpty ? nil : (prefix, name, rest.dropFirst(name.count))
    }

}
