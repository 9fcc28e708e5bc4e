import FoundationEssentials
import Glibc
import SystemSupport

/// The status of a running OSD on this host, read from its admin socket.
struct RunningOSD: Decodable {
    let cluster: String
    /// The epoch of the OSD's newest map.
    let newestMap: UInt64

    private enum CodingKeys: String, CodingKey {
        case cluster = "cluster_fsid"
        case newestMap = "newest_map"
    }

    init(from decoder: any Decoder) throws {
        let fields = try decoder.container(keyedBy: CodingKeys.self)
        cluster = try fields.decode(String.self, forKey: .cluster)
        // Ceph 20.2 and later send the epoch as a string.
        newestMap =
            try (try? fields.decode(UInt64.self, forKey: .newestMap))
            ?? UInt64(fields.decode(String.self, forKey: .newestMap)) ?? 0
    }

    /// Fails if the socket does not reply within a few seconds.
    init?(socket path: String) {
        guard let reply = Self.queryStatus(path),
            let found = try? JSONDecoder().decode(Self.self, from: reply)
        else { return nil }
        self = found
    }

    /// Returns an OSD's admin sockets in the locations of packages, cephadm and MicroCeph.
    static func sockets(of osd: Int32) -> [String] {
        HostSearch.glob([
            "/var/run/ceph/*-osd.\(osd).asok", "/var/run/ceph/*-*-*-*-*/*-osd.\(osd).asok",
            "/var/snap/microceph/current/run/*-osd.\(osd).asok",
        ])
    }

    private static func queryStatus(_ path: String) -> Data? {
        let descriptor = socket(AF_UNIX, Int32(SOCK_STREAM.rawValue), 0)
        guard descriptor >= 0 else { return nil }
        defer { close(descriptor) }
        var limit = timeval(tv_sec: 3, tv_usec: 0)
        for option in [SO_RCVTIMEO, SO_SNDTIMEO] {
            setsockopt(descriptor, SOL_SOCKET, option, &limit, socklen_t(MemoryLayout<timeval>.size))
        }
        guard var address = sockaddr_un(path: path) else { return nil }
        let status = withUnsafePointer(to: &address) { pointer in
            pointer.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                connect(descriptor, $0, socklen_t(MemoryLayout<sockaddr_un>.size))
            }
        }
        let request = Array(#"{"prefix": "status", "format": "json"}"#.utf8) + [0]
        guard status == 0, send(descriptor, request, request.count, Int32(MSG_NOSIGNAL)) > 0
        else { return nil }
        // The reply is a 4-byte length followed by JSON.
        var reply: [UInt8] = []
        var piece = [UInt8](repeating: 0, count: 4096)
        while reply.count < 1 << 20 {
            let count = recv(descriptor, &piece, piece.count, 0)
            guard count > 0 else { break }
            reply += piece.prefix(count)
        }
        return reply.count > 4 ? Data(reply.dropFirst(4)) : nil
    }
}
