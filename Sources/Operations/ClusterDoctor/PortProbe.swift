import CephEncoding
import Glibc
import Messenger
import NIOCore

/// Tests the network path to one monitor port, without a key. Each function blocks.
struct PortProbe {
    enum Result: Equatable, Sendable {
        case open
        /// The kernel accepts the connection, but the process sends no banner.
        case silent
        case losesLargePackets
        /// The banner is not that of the address's protocol.
        case otherProtocol
        /// The banner of msgr v1 names this address instead.
        case announces(CephEncoding.SocketAddress)
        /// The host answered with a TCP reset, as it does if nothing listens.
        case closed
        /// A firewall or kube-proxy answered with an ICMP error.
        case rejected
        /// The host answers a ping, but not on this port.
        case filtered
        case unreachable

        var isConnected: Bool { ![.closed, .rejected, .filtered, .unreachable].contains(self) }
    }

    private let address: EntityAddress
    private var isIPv6: Bool { address.socket.family == CephEncoding.SocketAddress.ipv6 }

    init(_ address: EntityAddress) { self.address = address }

    /// Takes less than four seconds.
    func run() -> Result {
        // A host sends about one ICMP error per second, and a monitor that keeps connecting may get them all. Root can see those too.
        withSocket(SOCK_RAW, icmp) { listener in
            let isListening = connect(listener) == 0
            let result = attempt()
            return result == .filtered && isListening && hasSeenRejection(listener) ? .rejected : result
        } ?? attempt()
    }

    private var icmp: Int32 { Int32(isIPv6 ? IPPROTO_ICMPV6 : IPPROTO_ICMP) }

    /// Looks for "destination unreachable". An IPv4 packet begins with its IP header.
    private func hasSeenRejection(_ listener: Int32) -> Bool {
        var packet = [UInt8](repeating: 0, count: 64)
        return (0..<100).contains { _ in
            recv(listener, &packet, 64, 0) > 0
                && (isIPv6 ? packet[0] == 1 : packet[Int(packet[0] & 15) * 4] == 3)
        }
    }

    private func attempt() -> Result {
        withSocket(SOCK_STREAM) { socket in
            var (error, size) = (connect(socket), socklen_t(4))
            if error == EINPROGRESS {
                guard wait(socket, for: POLLOUT, 1500) else { return answersPing ? .filtered : .unreachable }
                getsockopt(socket, SOL_SOCKET, SO_ERROR, &error, &size)
            }
            guard error == 0 || error == ECONNRESET else {
                return wasRejected(socket) || error == EPERM || error == EACCES
                    ? .rejected : error == ECONNREFUSED ? .closed : .unreachable
            }
            guard wait(socket, for: POLLIN, 2000) else { return .silent }
            guard hasOwnBanner(socket) else { return .otherProtocol }
            if let other = announcedAddress(socket), other != address.socket { return .announces(other) }
            return address.kind != .msgr2 || passesLargePackets(socket) ? .open : .losesLargePackets
        } ?? .unreachable
    }

    /// A peer that closes the connection at once has sent no wrong banner.
    private func hasOwnBanner(_ socket: Int32) -> Bool {
        let banner = address.kind == .msgr2 ? "ceph v2" : address.kind == .legacy ? "ceph v0" : "ceph v"
        var bytes = [UInt8](repeating: 0, count: banner.utf8.count)
        let count = recv(socket, &bytes, bytes.count, Int32(MSG_PEEK))
        return banner.utf8.starts(with: bytes.prefix(max(count, 0)))
    }

    /// The monitor's own address, which follows the nine bytes of a msgr v1 banner.
    private func announcedAddress(_ socket: Int32) -> CephEncoding.SocketAddress? {
        var bytes = [UInt8](repeating: 0, count: 9 + 136)
        guard address.kind == .legacy, recv(socket, &bytes, bytes.count, Int32(MSG_PEEK)) == bytes.count,
            let own = try? CephDecoder.decode(EntityAddress.self, from: ByteBuffer(bytes: bytes.dropFirst(9)))
        else { return nil }
        return own.socket.isBlank ? nil : own.socket
    }

    /// Whether this host has the address.
    var isLocal: Bool {
        var any = address
        any.socket.port = 0
        return withSocket(SOCK_DGRAM) { socket in
            (try? any.socketAddress())?.withSockAddr { bind(socket, $0, socklen_t($1)) } == 0
        } ?? false
    }

    /// Sends the start of a long banner, and waits for TCP to acknowledge it. A reset proves its arrival too.
    private func passesLargePackets(_ socket: Int32) -> Bool {
        let bytes = Array("ceph v2\n".utf8) + [0xff, 0x7f] + [UInt8](repeating: 0, count: 9000)
        guard send(socket, bytes, bytes.count, Int32(MSG_NOSIGNAL)) > 0 else { return true }
        return (0..<30).contains { _ in
            var unacknowledged: Int32 = 0
            return wait(socket, for: POLLHUP, 50) || ioctl(socket, UInt(TIOCOUTQ), &unacknowledged) != 0
                || unacknowledged == 0
        }
    }

    /// Reads the `sock_extended_err` of a failed connection: "port unreachable" and "prohibited" come from firewalls.
    private func wasRejected(_ socket: Int32) -> Bool {
        var control = [UInt8](repeating: 0, count: 256)
        let length = control.withUnsafeMutableBytes {
            var message = msghdr()
            (message.msg_control, message.msg_controllen) = ($0.baseAddress, $0.count)
            return recvmsg(socket, &message, Int32(MSG_ERRQUEUE))
        }
        let code = control[MemoryLayout<cmsghdr>.size + 6]
        return length >= 0 && (isIPv6 ? [1, 4, 5, 6] : [3, 9, 10, 13]).contains(code)
    }

    private var answersPing: Bool {
        let request: [UInt8] = [isIPv6 ? 128 : 8, 0, 0xf7, 0xff, 0, 0, 0, 0]
        func ping(_ socket: Int32) -> Bool {
            var reply = [UInt8](repeating: 0, count: 64)
            return connect(socket) == 0 && send(socket, request, 8, 0) == 8 && wait(socket, for: POLLIN, 1000)
                && recv(socket, &reply, 64, 0) > 0
        }
        return withSocket(SOCK_DGRAM, icmp, ping) ?? withSocket(SOCK_RAW, icmp, ping) ?? false
    }

    private func withSocket<T>(_ type: __socket_type, _ proto: Int32 = 0, _ body: (Int32) -> T) -> T? {
        let socket = socket(
            Int32(address.socket.family),
            Int32(type.rawValue | SOCK_NONBLOCK.rawValue | SOCK_CLOEXEC.rawValue), proto)
        guard socket >= 0 else { return nil }
        defer { close(socket) }
        var on: Int32 = 1
        setsockopt(
            socket, Int32(isIPv6 ? IPPROTO_IPV6 : IPPROTO_IP), isIPv6 ? IPV6_RECVERR : IP_RECVERR, &on, 4)
        return body(socket)
    }

    /// - Returns: 0, or the error number.
    private func connect(_ socket: Int32) -> Int32 {
        (try? address.socketAddress())?.withSockAddr {
            Glibc.connect(socket, $0, socklen_t($1)) == 0 ? 0 : errno
        } ?? EINVAL
    }

    private func wait(_ socket: Int32, for event: Int32, _ milliseconds: Int32) -> Bool {
        var item = pollfd(fd: socket, events: Int16(event), revents: 0)
        return poll(&item, 1, milliseconds) > 0
    }
}
