import CephCluster
import CephEncoding

extension MonMap {
    /// A configuration from which no monmap can be made.
    package struct ConfigurationError: Error, CustomStringConvertible {
        package let description: String
    }

    /// The monitors that a configuration knows (`MonMap::build_initial`): those of `mon_host`, or else of the sections
    /// `[mon.NAME]`, or else those that DNS names. Their ranks follow their addresses.
    /// - Parameter discover: looks up the SRV records.
    package init(configured options: MonitorOptions, file: ConfigFile, discover: () -> [MonInfo]) throws {
        self.init()
        let lists = [StringOption.mon_host_override, .mon_host].map { options.expand(options.string($0)) }
        let hosts = try MonHost.resolve(lists.first { !$0.isEmpty } ?? "", forNewCluster: true)
        for (index, addresses) in hosts.enumerated() {
            add(MonInfo(name: Self.placeholder(index), publicAddresses: addresses))
        }
        if count == 0 { try addSections(of: file, options) }
        if count == 0 { for monitor in discover() { add(monitor) } }
        fsid = options.fsid
        strategy = ElectionStrategy(rawValue: options.int(.mon_election_default_strategy))
        calculateLegacyRanks()
    }

    /// Adds monitors from sections such as `[mon.a]` with `mon addr`. As in old configurations, the address
    /// defaults to msgr v1.
    private mutating func addSections(of file: ConfigFile, _ options: MonitorOptions) throws {
        for section in file.sections.keys where section.hasPrefix("mon.") && section != "mon." {
            func value(_ name: String) -> String? { file.value(of: name, in: [section, "mon", "global"]) }
            func number(_ name: String) throws -> UInt16 {
                guard let text = value(name) else { return 0 }
                guard let number = UInt16(text) else {
                    throw ConfigurationError(
                        description: "[\(section)] \(name) = \(text): not a number from 0 to 65535")
                }
                return number
            }
            guard let text = value("mon_addr") else { continue }
            guard let address = EntityAddress(options.expand(text), defaultKind: .legacy) else {
                throw ConfigurationError(description: "[\(section)] mon addr = \(text): not a valid address")
            }
            let addresses = EntityAddressVector([address.atItsUsualPort])
            if let other = name(of: addresses.front) { remove(other) }
            add(
                MonInfo(
                    name: String(section.dropFirst("mon.".count)), publicAddresses: addresses,
                    priority: try number("mon_priority"), weight: try number("mon_weight")))
        }
        removedRanks = []
    }

    /// Names the monitors that are known only by their addresses, as `ceph-monstore-tool rebuild` does.
    /// - Parameter names: one for each monitor, in the order of their addresses; if empty, `a`, `b`, `c` and so on.
    package mutating func namePlaceholders(_ names: [String]) throws {
        guard names.isEmpty || names.count == count else {
            throw ConfigurationError(
                description: "the configuration has \(count) monitors, but \(names.count) names were given")
        }
        for (rank, old) in ranks.enumerated() where Self.isPlaceholder(old) {
            let new = names.isEmpty ? String(Self.placeholder(rank).dropFirst("noname-".count)) : names[rank]
            guard rename(old, to: new) else {
                throw ConfigurationError(description: "two monitors are named \(new)")
            }
        }
    }
}
