/// The CRUSH map of a large cluster: racks, hosts and OSDs of two classes.
package struct LargeCrush {
    package static let osdsOfAHost: Int32 = 20
    private static let hostsOfARack: Int32 = 20

    private let osds: Int32

    package init(osds: Int32) { self.osds = osds }

    /// The map as text for `crushtool -c`.
    package var text: String {
        var text = """
            tunable choose_local_tries 0
            tunable choose_local_fallback_tries 0
            tunable choose_total_tries 50
            tunable chooseleaf_descend_once 1
            tunable chooseleaf_vary_r 1
            tunable chooseleaf_stable 1
            tunable straw_calc_version 1
            tunable allowed_bucket_algs 54

            """
        for osd in 0..<osds { text += "device \(osd) osd.\(osd) class \(osd % 10 == 0 ? "ssd" : "hdd")\n" }
        text += "type 0 osd\ntype 1 host\ntype 3 rack\ntype 11 root\n"
        let hosts = (osds + Self.osdsOfAHost - 1) / Self.osdsOfAHost
        let racks = (hosts + Self.hostsOfARack - 1) / Self.hostsOfARack
        func bucket(_ name: String, _ items: [String]) {
            text += "\(name) { alg straw2 hash 0 \(items.map { "item \($0)" }.joined(separator: " ")) }\n"
        }
        for host in 0..<hosts {
            let first = host * Self.osdsOfAHost
            let members = first..<min(osds, first + Self.osdsOfAHost)
            bucket("host host\(host)", members.map { "osd.\($0) weight \($0 % 3 == 0 ? 1.819 : 3.638)" })
        }
        for rack in 0..<racks {
            let first = rack * Self.hostsOfARack
            bucket("rack rack\(rack)", (first..<min(hosts, first + Self.hostsOfARack)).map { "host\($0)" })
        }
        bucket("root default", (0..<racks).map { "rack\($0)" })
        return text + """
            rule replicated { id 0 type replicated min_size 1 max_size 10
              step take default step chooseleaf firstn 0 type host step emit }
            rule coded { id 1 type erasure min_size 3 max_size 6 step set_chooseleaf_tries 5
              step set_choose_tries 100 step take default step chooseleaf indep 0 type host step emit }

            """
    }
}
