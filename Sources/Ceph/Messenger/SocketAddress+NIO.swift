import CNIOLinux  // The compiler attributes the fields of some libc structs to this module.
import CephEncoding
import NIOCore
import NIOPosix

// Conversions between Ceph's addresses and those of sockets.

extension EntityAddress {
    /// - Throws: ``WireError`` for an address that is neither IPv4 nor IPv6.
    package func socketAddress() throws -> NIOCore.SocketAddress {
        guard
            self.socket.family == CephEncoding.SocketAddress.ipv4
                || self.socket.family == CephEncoding.SocketAddress.ipv6
        else { throw WireError("\(self) is not an IPv4 or IPv6 address") }
        return try NIOCore.SocketAddress(
            packedIPAddress: ByteBuffer(bytes: self.socket.host), port: Int(self.socket.port))
    }
}

extension NIOCore.SocketAddress {
    /// The same address in Ceph's representation; nil for a Unix socket.
    var cephAddress: CephEncoding.SocketAddress? {
        // This runs for every accepted socket, so IPv4 avoids the conversion to text and back.
        if case .v4(let own) = self {
            let port = UInt16(bigEndian: own.address.sin_port)
            let host = UInt32(bigEndian: own.address.sin_addr.s_addr)
            return .ipv4(
                UInt8(host >> 24), UInt8(host >> 16 & 0xff), UInt8(host >> 8 & 0xff), UInt8(host & 0xff),
                port: port)
        }
        guard let ip = ipAddress, let port = port.flatMap(UInt16.init(exactly:)) else { return nil }
        let text = ip.contains(":") ? "[\(ip.prefix { $0 != "%" })]:\(port)" : "\(ip):\(port)"
        return CephEncoding.SocketAddress(text)
    }
}

extension Channel {
    /// `TCP_USER_TIMEOUT`: how long the other machine may leave bytes unconfirmed before the socket breaks.
    func setUnsentTimeout(_ timeout: TimeAmount) {
        #if os(Linux)
            let option = ChannelOptions.Types.SocketOption(level: .tcp, name: .init(rawValue: 18))
            setOption(option, value: SocketOptionValue(clamping: timeout.nanoseconds / 1_000_000))
                .whenFailure { _ in }
        #endif
    }

    /// Keeps a backlog in the messenger's queues, where maps are shared and counted. The kernel would take megabytes for each
    /// socket, and drops the packets of all sockets, those between monitors too, once `tcp_mem` is exhausted.
    func limitUnsentBytes(to size: Int) {
        // The number is Linux's TCP_NOTSENT_LOWAT.
        let option = ChannelOptions.Types.SocketOption(level: .tcp, name: .init(rawValue: 25))
        setOption(option, value: SocketOptionValue(clamping: size)).whenFailure { _ in }
        // A buffer keeps all its memory until its last byte is written, so the socket counts as full until then.
        setOption(.writeBufferWaterMark, value: .init(low: 1, high: 1)).whenFailure { _ in }
    }

    /// Marks the socket's packets with DSCP class CS6, and gives them the highest unprivileged queue priority.
    func setMinimumDelay() {
        typealias Option = ChannelOptions.Types.SocketOption
        // The numbers are Linux's IPV6_TCLASS, IP_TOS and SO_PRIORITY. Setting the class resets the priority.
        let trafficClass =
            localAddress?.protocol == .inet6
            ? Option(level: .ipv6, name: .init(rawValue: 67)) : Option(level: .ip, name: .init(rawValue: 1))
        setOption(trafficClass, value: 0xc0).whenFailure { _ in }
        setOption(Option(level: .socket, name: .init(rawValue: 12)), value: 6).whenFailure { _ in }
    }
}
