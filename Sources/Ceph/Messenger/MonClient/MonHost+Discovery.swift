import CLinux
import CephCluster
import CephEncoding

extension MonHost {
    /// The monitors in the records `_ceph-mon._tcp` (`MonMap::init_with_dns_srv`); none if there are no such records.
    /// `mon_dns_srv_name` is `ceph-mon`, or `ceph-mon_example.com` with a domain.
    package static func discover(_ options: MonitorOptions, forNewCluster isNew: Bool = false) -> [MonInfo] {
        let parts = options.string(.mon_dns_srv_name).split(separator: "_", maxSplits: 1).map(String.init)
        guard let name = parts.first else { return [] }
        let domain = parts.count > 1 ? ".\(parts[1])" : ""
        var answer = [UInt8](repeating: 0, count: 64 << 10)
        // Class IN, type SRV. Sound: the resolver is given the size of the array.
        let length = unsafe res_search("_\(name)._tcp\(domain)", 1, 33, &answer, Int32(answer.count))
        guard length > 0 else { return [] }
        return ServiceRecords(answer.prefix(Int(length))).sorted.compactMap { record in
            let found = (try? resolve("\(record.host):\(record.port)", forNewCluster: isNew)) ?? []
            return record.monitor(at: found, prefersIPv6: options.bool(.ms_bind_ipv6))
        }
    }
}

/// The SRV records of a DNS answer (RFC 1035, RFC 2782), which is untrusted input.
struct ServiceRecords {
    struct Record: Hashable {
        var priority: UInt16
        var weight: UInt16
        var port: UInt16
        var host: String

        /// Takes one of the host's addresses. The other family counts only if the host has no address of the preferred one.
        func monitor(at addresses: [EntityAddressVector], prefersIPv6: Bool) -> MonInfo? {
            let preferred = addresses.first {
                ($0.front.socket.family == CephEncoding.SocketAddress.ipv6) == prefersIPv6
            }
            return (preferred ?? addresses.first).map {
                MonInfo(
                    name: String(host.prefix { $0 != "." }), publicAddresses: $0, priority: priority,
                    weight: weight)
            }
        }
    }

    private let bytes: [UInt8]
    private var records: [Record] = []

    /// The records in the order in which to try them.
    var sorted: [Record] { records.sorted { ($0.priority, $0.host) < ($1.priority, $1.host) } }

    init(_ answer: some Sequence<UInt8>) {
        bytes = Array(answer)
        guard let questions = word(4), let answers = word(6) else { return }
        var position = 12
        for _ in 0..<questions {
            guard let end = name(at: position)?.end else { return }
            position = end + 4
        }
        for _ in 0..<answers {
            guard let start = name(at: position)?.end, let type = word(start), let size = word(start + 8)
            else {
                return
            }
            let data = start + 10
            position = data + Int(size)
            guard type == 33, let priority = word(data), let weight = word(data + 2),
                let port = word(data + 4),
                let host = name(at: data + 6)?.text, !host.isEmpty
            else { continue }
            records.append(Record(priority: priority, weight: weight, port: port, host: host))
        }
    }

    private func word(_ position: Int) -> UInt16? {
        guard position >= 0, position + 1 < bytes.count else { return nil }
        return UInt16(bytes[position]) << 8 | UInt16(bytes[position + 1])
    }

    /// Decodes a name, following compression pointers, and returns it with the offset after it.
    private func name(at start: Int) -> (text: String, end: Int)? {
        var (labels, position, end): ([String], Int, Int?) = ([], start, nil)
        // A name has at most 128 labels, so more steps mean a pointer loop.
        for _ in 0..<128 {
            guard bytes.indices.contains(position) else { return nil }
            let length = Int(bytes[position])
            if length == 0 { return (labels.joined(separator: "."), end ?? position + 1) }
            if length >= 0xc0 {
                guard let pointer = word(position) else { return nil }
                end = end ?? position + 2
                position = Int(pointer & 0x3fff)
                continue
            }
            guard length < 64, position + length < bytes.count else { return nil }
            labels.append(String(decoding: bytes[(position + 1)...(position + length)], as: UTF8.self))
            position += length + 1
        }
        return nil
    }
}
