import CephEncoding
import CephPlacement

/// The hardware of a simulated cluster: ten racks of equal hosts.
struct FleetLayout {
    let osds: Int32

    private var osdsPerHost: Int32 { min(max(osds / 30, 1), 20) }
    private var hosts: Int32 { (osds + osdsPerHost - 1) / osdsPerHost }
    private var hostsPerRack: Int32 { (hosts + 9) / 10 }
    var firstRack: Range<Int32> { 0..<hostsPerRack * osdsPerHost }

    func host(of osd: Int32) -> String { "host\(osd / osdsPerHost)" }

    private func members(ofHost host: Int32) -> Range<Int32> {
        host * osdsPerHost..<min((host + 1) * osdsPerHost, osds)
    }

    /// The next OSD of the same host.
    func neighbor(of osd: Int32) -> Int32 {
        let members = members(ofHost: osd / osdsPerHost)
        return members.contains(osd + 1) ? osd + 1 : members.lowerBound
    }

    /// The addresses of one of an OSD's messengers. Nothing listens there, and monitors never connect to them.
    func addresses(of osd: Int32, _ messenger: Int32) -> EntityAddressVector {
        let (host, port) = (osd / osdsPerHost, 6800 + osd % osdsPerHost * 8 + messenger * 2)
        let (ip, nonce) = ("127.1.\(host / 250).\(host % 250 + 1)", UInt32(osd + 1) &* 2_654_435_761)
        return EntityAddressVector(
            ["v2:\(ip):\(port)/\(nonce)", "v1:\(ip):\(port + 1)/\(nonce)"].compactMap { EntityAddress($0) })
    }

    /// As many fields as a BlueStore OSD reports.
    func metadata(of osd: Int32) -> CephMap<String, String> {
        var fields = CephMap((10..<75).map { ("device_property_\($0)", "value \($0) of osd.\(osd)") })
        (fields["hostname"], fields["osd_objectstore"]) = (host(of: osd), "bluestore")
        return fields
    }

    func crush(firstRackWeight: Int = 1) throws -> CrushMap {
        var lines = [
            "choose_local_tries 0", "choose_local_fallback_tries 0", "choose_total_tries 50",
            "chooseleaf_descend_once 1",
            "chooseleaf_vary_r 1", "chooseleaf_stable 1", "straw_calc_version 1", "allowed_bucket_algs 54",
        ].map { "tunable \($0)" }
        lines += (0..<osds).map { "device \($0) osd.\($0) class hdd" }
        lines += ["type 0 osd", "type 1 host", "type 3 rack", "type 11 root"]
        func bucket(_ name: String, _ items: [String]) {
            lines += ["\(name) { alg straw2 hash 0"] + items.map { "item \($0)" } + ["}"]
        }
        for host in 0..<hosts {
            bucket(
                "host host\(host)",
                members(ofHost: host).map { "osd.\($0) weight \(host < hostsPerRack ? firstRackWeight : 1)" })
        }
        let racks = stride(from: 0, to: hosts, by: Int(hostsPerRack))
        for first in racks {
            bucket("rack rack\(first)", (first..<min(first + hostsPerRack, hosts)).map { "host\($0)" })
        }
        bucket("root default", racks.map { "rack\($0)" })
        lines += [
            "rule replicated { id 0 type replicated min_size 1 max_size 10",
            "step take default step chooseleaf firstn 0 type host step emit }",
        ]
        return try CrushMap(text: lines.joined(separator: "\n"))
    }
}
