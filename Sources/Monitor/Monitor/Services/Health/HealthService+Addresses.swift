import CephTypes

extension HealthService {
    /// Warns of peers that still connect to this monitor's former addresses.
    func checkFormerAddresses(_ next: inout HealthCheckMap) {
        let former = monitor.formerAddresses
        guard !former.all.isEmpty, !former.visitors.isEmpty else { return }
        let addresses = former.all.map(\.description).joined(separator: " or ")
        let advice = "set in its ceph.conf: mon_host = \(monitor.monmap.hostsText)"
        let limit = max(1, monitor.options.int(.mon_health_max_detail))
        var detail = former.visitors.keys.sorted().prefix(limit).map {
            "\($0) connected to mon.\(monitor.name) at its old address \(addresses); \(advice)"
        }
        if former.visitors.count > limit { detail.append("...") }
        next.add(
            "MON_OLD_ADDRESS_IN_USE", .warning,
            "clients or daemons still connect to old addresses of mon%plurals% %names%",
            count: 1, detail: detail)
    }
}
