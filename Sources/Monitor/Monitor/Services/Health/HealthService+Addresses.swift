import CephTypes

extension HealthService {
    /// Warns of peers that still connect to this monitor's former addresses.
    func checkFormerAddresses(_ next: inout HealthCheckMap) {
        let former = monitor.formerAddresses
        guard !former.all.isEmpty, !former.visitors.isEmpty else { return }
        let places = former.all.map(\.description).joined(separator: " or ")
        let advice = "its ceph.conf should have: mon_host = \(monitor.monmap.hostsText)"
        let limit = max(1, monitor.options.int("mon_health_max_detail"))
        var detail = former.visitors.keys.sorted().prefix(limit).map {
            "\($0) came to mon.\(monitor.name) by its old address \(places); \(advice)"
        }
        if former.visitors.count > limit { detail.append("...") }
        next.add(
            "MON_OLD_ADDRESS_IN_USE", .warning,
            "clients or daemons still come by old addresses of mon%plurals% %names%",
            count: 1, detail: detail)
    }
}
