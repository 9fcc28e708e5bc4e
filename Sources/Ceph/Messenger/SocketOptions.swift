import NIOCore
import NIOPosix

/// The options set on each socket.
package struct SocketOptions: Hashable, Sendable {
    /// `ms_tcp_nodelay`: disables Nagle's algorithm, so that small messages are sent immediately.
    package var noDelay: Bool
    /// `ms_tcp_rcvbuf`: the size of the kernel's receive buffer; 0 for the kernel's default.
    package var receiveBuffer: Int
    /// `ms_tcp_listen_backlog`: how many peers may wait to be accepted.
    package var backlog: Int
    /// `ms_bind_before_connect`: whether outgoing connections use the listening address as their source.
    package var bindsBeforeConnect = false
    /// `mon_use_min_delay_socket`: whether packets between monitors are marked as network control traffic.
    package var prioritizesMonitors = false

    package init(noDelay: Bool = true, receiveBuffer: Int = 0, backlog: Int = 512) {
        self.noDelay = noDelay
        self.receiveBuffer = receiveBuffer
        self.backlog = backlog
    }

    /// Applies the options to an open socket. If the kernel rejects one, the connection works with the default.
    func apply(to channel: any Channel) {
        guard let options = channel.syncOptions else { return }
        try? options.setOption(.tcpOption(.tcp_nodelay), value: noDelay ? 1 : 0)
        guard receiveBuffer > 0 else { return }
        try? options.setOption(.socketOption(.so_rcvbuf), value: SocketOptionValue(clamping: receiveBuffer))
    }
}
