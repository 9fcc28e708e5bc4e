import CCompression
import CephCluster
import CephCommon
import CephEncoding
import ConsensusTypes
import Dispatch
import Glibc
import NIOConcurrencyHelpers
import NIOCore
import SystemPackage
import SystemSupport

/// Sends log lines to Graylog over UDP, each as one datagram of compressed JSON (GELF) with the fields that
/// Ceph's daemons use.
///
/// Delivery is not acknowledged, and the monitor never blocks on DNS or on the network.
final class Graylog: Sendable {
    struct Server: Hashable, Sendable {
        var host: String
        var port: Int
    }

    /// The state of resolving a server's address.
    private enum Lookup: Sendable {
        case known(NIOCore.SocketAddress)
        /// The lookup is in progress; the associated datagrams are sent when it succeeds.
        case pending([[UInt8]])
        /// The lookup failed, and is not tried again before the deadline.
        case unknown(until: NIODeadline)
    }

    private let host: String
    private let fsid: String
    private let lookups = NIOLockedValueBox<[Server: Lookup]>([:])
    private let sockets: [Int32: SystemPackage.FileDescriptor]

    /// - Parameters:
    ///   - host: this host's short name.
    ///   - fsid: the cluster's fsid from the configuration.
    init(host: String, fsid: String) {
        (self.host, self.fsid) = (host, fsid)
        var sockets: [Int32: SystemPackage.FileDescriptor] = [:]
        for family in [AF_INET, AF_INET6] {
            let kind = Int32(SOCK_DGRAM.rawValue) | Int32(SOCK_CLOEXEC.rawValue)
            let descriptor = socket(family, kind, 0)
            if descriptor >= 0 { sockets[family] = SystemPackage.FileDescriptor(rawValue: descriptor) }
        }
        self.sockets = sockets
    }

    deinit { for socket in sockets.values { try? socket.close() } }

    /// Sends a line of the daemon's own log.
    func write(_ line: RecentLines.Line, to server: Server) {
        send(to: server) { message in
            message.string("short_message", line.text)
            message.string("_app", "ceph")
            message.unquoted("timestamp", line.time.decimalSeconds)
            message.int("_thread", line.thread)
            message.int("_level", line.level)
            message.string("_subsys_name", line.subsystem.rawValue)
            message.string("_fsid", fsid)
            message.string("_logger", "dlog")
        }
    }

    /// Sends an entry of the cluster log.
    func write(_ entry: LogEntry, channel: String, to server: Server) {
        send(to: server) { message in
            message.string("short_message", LogText.line(entry.message))
            message.unquoted("timestamp", entry.stamp.decimalSeconds)
            message.string("_app", "ceph")
            message.stream("name", entry.name)
            message.string("_who", entry.graylogSender)
            message.int("_seq", entry.sequence)
            message.string("_prio", entry.priority.name ?? "unknown")
            message.string("_channel", channel)
            message.string("_fsid", fsid)
            message.string("_logger", "mon")
        }
    }

    private func send(to server: Server, _ fields: (inout CephFormatter) -> Void) {
        var formatter = CephFormatter.strict(.json)
        formatter.object("") { message in
            message.string("version", "1.1")
            message.string("host", host)
            fields(&message)
        }
        guard let datagram = Self.compressed(formatter.text + "\n") else { return }
        let address: NIOCore.SocketAddress? = lookups.withLockedValue { lookups in
            switch lookups[server] {
            case .known(let address): return address
            case .pending(let lines):
                if lines.count < 1000 { lookups[server] = .pending(lines + [datagram]) }
                return nil
            case .unknown(let time) where NIODeadline.now() < time: return nil
            case .unknown, nil: break
            }
            if let address = try? NIOCore.SocketAddress(ipAddress: server.host, port: server.port) {
                lookups[server] = .known(address)
                return address
            }
            lookups[server] = .pending([datagram])
            DispatchQueue.global().async { [self] in find(server) }
            return nil
        }
        if let address { send(datagram, to: address) }
    }

    private func find(_ server: Server) {
        let address = NameService.system.addresses(of: server.host).first.flatMap {
            try? NIOCore.SocketAddress(ipAddress: $0, port: server.port)
        }
        if address == nil {
            StandardError.write("cannot resolve the Graylog host '\(server.host)'\n")
        }
        let waiting: [[UInt8]] = lookups.withLockedValue { lookups in
            let old = lookups[server]
            lookups[server] = address.map { .known($0) } ?? .unknown(until: .now() + .minutes(1))
            if case .pending(let lines)? = old { return lines }
            return []
        }
        if let address { for datagram in waiting { send(datagram, to: address) } }
    }

    private func send(_ datagram: [UInt8], to address: NIOCore.SocketAddress) {
        guard let socket = sockets[address.protocol.rawValue] else { return }
        address.withSockAddr { target, size in
            let flags = Int32(MSG_NOSIGNAL) | Int32(MSG_DONTWAIT)
            _ = sendto(socket.rawValue, datagram, datagram.count, flags, target, socklen_t(size))
        }
    }

    private static func compressed(_ text: String) -> [UInt8]? {
        let bytes = text.cephBytes
        var size = compressBound(uLong(bytes.count))
        var output = [UInt8](repeating: 0, count: Int(size))
        guard compress(&output, &size, bytes, uLong(bytes.count)) == Z_OK else { return nil }
        return Array(output.prefix(Int(size)))
    }
}

extension UTime {
    /// The time in seconds with six decimals, such as `1798089163.644720`.
    fileprivate var decimalSeconds: String {
        "\(seconds)." + String(zeroPadded: nanoseconds / 1000, width: 6)
    }
}

extension LogEntry {
    /// The `_who` field: the sender's name and addresses, as two concatenated JSON objects.
    fileprivate var graylogSender: String {
        var name = CephFormatter.strict(.json)
        name.object("") { item in
            item.string("type", rank.type.name)
            item.int("num", UInt64(bitPattern: rank.number))
        }
        var location = CephFormatter.strict(.json)
        location.object("") { addresses.dumpAddresses(to: &$0) }
        return name.text + location.text
    }
}
