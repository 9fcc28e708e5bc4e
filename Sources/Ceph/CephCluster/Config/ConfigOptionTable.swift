import CephCommon
import CephEncoding
import Synchronization

/// The options of one Ceph release, as shown by `ceph config ls` and `ceph config help`. Options of manager
/// modules come from the manager map instead.
///
/// Declarations are parsed on first use, because a short-lived program reads only a few of the 2,000 options.
public final class ConfigOptionTable: Sendable {
    private static let versions = PerRelease { release in
        (0...lastPoint).map { ConfigOptionTable(release, point: $0) }
    }
    /// No declaration names a later point release.
    private static let lastPoint = 9

    /// - Parameter point: the last number of the version, such as the 4 of 20.2.4. The default is the newest one.
    public static func at(_ release: CephRelease, point: Int = .max) -> ConfigOptionTable {
        versions[release][max(0, min(point, lastPoint))]
    }

    private struct Cache {
        var byName: [String: ConfigOption] = [:]
        var sorted: [ConfigOption]?
    }

    private let release: CephRelease
    private let point: Int
    private let cache = Mutex(Cache())

    private init(_ release: CephRelease, point: Int) { (self.release, self.point) = (release, point) }

    /// All options sorted by name, including the `debug_*` options that `config ls` leaves out.
    public var sorted: [ConfigOption] {
        if let sorted = cache.withLock({ $0.sorted }) { return sorted }
        let sorted = (declared + Self.debugOptions(at: release)).sorted { String.precedes($0.name, $1.name) }
        cache.withLock { $0.sorted = sorted }
        return sorted
    }

    /// The names of `config ls`, in its order.
    public var listedNames: [String] { Self.ordered(declared.map(\.name), at: release) }

    /// The string options that have a check of their own, which may normalize their defaults.
    var checked: [ConfigOption] { Self.checks.keys.compactMap(option(named:)).filter { $0.type == .str } }

    private var declared: [ConfigOption] {
        OptionDeclarations.all.flatMap { Self.parse($0, at: release, point: point) }
    }

    /// An option's definition; nil if this release does not have it.
    @Sendable
    public func option(named name: String) -> ConfigOption? {
        cache.withLock { cache in
            if let option = cache.byName[name] { return option }
            let option = parseOption(named: name)
            cache.byName[name] = option
            return option
        }
    }

    private func parseOption(named name: String) -> ConfigOption? {
        if let lines = Self.index.lines(of: name) {
            return Self.parse(lines, at: release, point: point).first
        }
        if let lines = Self.own.lines(of: name) { return Self.parse(lines, at: .pacific).first }
        return Self.debugOption(named: name, at: release)
    }

    /// An option's definition in any release, trying the oldest first, because options are set before the
    /// cluster's release is known.
    @Sendable
    public static func option(named name: String) -> ConfigOption? {
        [CephRelease.pacific, .tentacle, .newest, .reef, .squid, .quincy].lazy.compactMap {
            at($0).option(named: name)
        }.first
    }

    /// The boolean option that `no_NAME` turns off; nil if NAME is not one.
    public static func negated(by name: String) -> ConfigOption? {
        guard name.hasPrefix("no_"), let option = option(named: String(name.dropFirst(3))) else { return nil }
        return option.type == .bool ? option : nil
    }

    private static let index = DeclarationIndex(OptionDeclarations.all)

    /// Options that only swift-ceph-mon has. Lists of all options leave them out.
    private static let own = DeclarationIndex([ownDeclarations])

    private static let ownDeclarations = """
        mon_fast_failover bool advanced !runtime @mon =true
         call an election immediately when a lost monitor's host refuses connections
          The monitor's process is probably gone. Because a firewall can refuse connections too, the new \
        leader still waits for the leases of a quorum with ceph-mon to expire.
        mon_short_lease float advanced !runtime @mon &mon_lease <0 =1
         heartbeat timeout in seconds when every quorum member runs swift-ceph-mon
          A member that is silent for this long is dropped from the quorum. If it returns soon, its timeout \
        grows for a while, up to Ceph's. 0 always uses Ceph's timeouts.
        mon_slow_disk_failover bool advanced !runtime @mon &mon_short_lease =true
         leave the quorum while this monitor's disk is stalled or far slower than those of a majority
          Every commit waits for all quorum members. A monitor that has left sends its clients elsewhere, and \
        returns when its disk has recovered or the others need it for a majority. Requires mon_short_lease.
        mon_old_address_grace secs advanced !runtime @mon =0
         how long a moved monitor keeps listening on its old address after the last connection to it
          Clients and daemons use the old addresses until their ceph.conf is updated; 'ceph health detail' \
        lists them. 0 closes the old address immediately.
        mon_data_reserve size advanced !runtime @mon &mon_data_avail_warn =67108864
         disk space reserved for compactions and deletions when the disk is nearly full
          The reserve is a file in the data directory. It is created when free space is below \
        mon_data_avail_warn and at most 32 times the size of the reserve.
        mon_metrics_addr str advanced !runtime @mon
         HOST:PORT at which the monitor serves Prometheus metrics, probes and its status page
          An example is 0.0.0.0:9293. The server has no authentication, and is off if the value is empty. A \
        monitor that cannot listen at the address logs the reason, and runs without the server.
        mon_self_repair bool advanced !runtime @mon =true
         replace a corrupt store with a copy from the other monitors
          The corrupt store is kept in the data directory. Without self-repair, a monitor with a corrupt store exits, \
        and one that only differs in a scrub keeps serving.
        mon_osd_map_may_be_old bool advanced @mon =false
         allow osdmap updates even if OSDs have seen newer epochs than the monitors have
          This happens after a backup is restored. OSDs delete every pool that the restored osdmap lacks, so by \
        default osdmap updates are frozen as soon as an OSD reports a newer epoch.
        """
}
