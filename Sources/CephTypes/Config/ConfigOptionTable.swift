import CephEncoding

/// The options that Ceph knows at one level, as `ceph config ls` and `ceph config help` tell. Options of the manager's
/// modules come from the manager map instead.
public final class ConfigOptionTable: Sendable {
    private static let releases = PerRelease { ConfigOptionTable($0) }

    public static func at(_ level: CephRelease) -> ConfigOptionTable { releases[level] }

    private let level: CephRelease
    private let declaredNames: [String]

    /// All, also how much each part of Ceph logs (`debug_PART`, which `config ls` leaves out), by name.
    public let sorted: [ConfigOption]

    /// Text options whose defaults may have to be replaced, because they have a check of their own.
    let checked: [ConfigOption]

    /// What options are where nobody says anything, by name.
    let defaults: [String: ConfigValue]
    let daemonDefaults: [String: ConfigValue]

    private let table: [String: ConfigOption]

    private init(_ level: CephRelease) {
        let declared = Self.texts.flatMap { Self.parse($0, at: level) }
        let all = declared + Self.debugOptions(at: level)
        self.level = level
        declaredNames = declared.map(\.name)
        sorted = all.sorted { String.precedes($0.name, $1.name) }
        checked = sorted.filter { $0.check != .none && $0.type == .str }
        table = Dictionary(
            (all + Self.own).map { ($0.name, $0) }, uniquingKeysWith: { first, _ in first })
        defaults = table.mapValues { $0.defaultValue(forDaemon: false) }
        daemonDefaults = table.mapValues { $0.defaultValue(forDaemon: true) }
    }

    /// The names of `config ls`, in its order.
    public var listedNames: [String] { Self.ordered(declaredNames, at: level) }

    /// What is known of an option; nil for a name that the level does not have.
    @Sendable
    public func option(named name: String) -> ConfigOption? { table[name] }

    /// What is known of an option at any level, the oldest first: programs are told options before they know their
    /// cluster.
    @Sendable
    public static func option(named name: String) -> ConfigOption? {
        at(.pacific).option(named: name) ?? at(.newest).option(named: name) ?? at(.reef).option(named: name)
    }

    /// The switch that `no_NAME` turns off; nil where that is no switch.
    public static func negated(by name: String) -> ConfigOption? {
        guard name.hasPrefix("no_"), let option = option(named: String(name.dropFirst(3))) else { return nil }
        return option.type == .bool ? option : nil
    }

    static let texts = [
        common, messenger, monitor, monitorServices, osd, osdQueues, osdServices, osdDebugging, blueStore,
        blueStoreCaches, fileStore, manager, gateway, gatewayAccounts, gatewayIdentity, gatewayRequests,
        gatewayServices, gatewayThreads, blockDevice, metadata, metadataBalancing, fileClient,
    ]

    /// Options that this monitor has and Ceph has not: lists of all options leave them out.
    static let own = parse(
        """
        mon_fast_failover bool advanced !runtime @mon =true
         elect at once when nothing listens any more at the address of a lost monitor
          When the connection to a monitor breaks and its host refuses a new one, no process is there, and \
        nothing is left of its lease. Must be false where a firewall refuses connections in the name of \
        living monitors.
        mon_short_lease float advanced !runtime @mon &mon_lease <0 =1
         length of a lease where all members of the quorum are monitors of this program (seconds)
          A member that is silent for that long is replaced. Where it answers again soon, the length doubles for some \
        minutes, up to mon_lease. 0 lets Ceph's timers decide everywhere.
        mon_old_address_grace secs advanced !runtime @mon =0
         how long a monitor that moved still listens at its old address after somebody last came by it
          Clients and daemons find the monitors by the old addresses in their ceph.conf until that is corrected; 'ceph \
        health detail' names them. 0 closes the old address at once.
        mon_data_reserve size advanced !runtime @mon &mon_data_avail_warn =67108864
         room that is kept aside on a disk that fills up, for compactions and deletions
          The file appears in the monitor's data folder when less than mon_data_avail_warn of the disk is free, and no more \
        than 32 times as much as it takes.
        mon_self_repair bool advanced !runtime @mon =true
         replace a corrupt store with a copy from the other monitors
          The corrupt store is kept in the data directory. Without self-repair, a monitor with a corrupt store exits, \
        and one that only differs in a scrub keeps serving.
        mon_osd_map_may_be_old bool advanced @mon =false
         go on from OSD maps that are older than what OSDs have seen
          They come from a restored backup. OSDs delete all pools that such maps don't have, so without this option the \
        OSD map stands still when that is noticed.
        """, at: .pacific)
}
