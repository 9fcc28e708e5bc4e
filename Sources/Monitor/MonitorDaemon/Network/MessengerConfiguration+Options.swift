import CephCluster
import CephEncoding
import Messenger
import Monitor
import MonitorServices
import NIOCore

extension MessengerConfiguration {
    /// Applies the `ms_*` options. An option that is not set keeps the monitor's own default, because
    /// monitors retry connections to each other more often than Ceph's defaults would.
    mutating func adopt(_ options: MonitorOptions) {
        func time(_ name: FloatOption, atLeast least: Double = 0) -> TimeAmount? {
            guard options.isSet(name) else { return nil }
            return .milliseconds(Int64(min(max(options.float(name), least), 1e6) * 1000))
        }
        initialBackoff = time(.ms_initial_backoff, atLeast: 0.001) ?? initialBackoff
        maximumBackoff = time(.ms_max_backoff, atLeast: 0.001) ?? maximumBackoff
        readyTimeout = time(.ms_connection_ready_timeout, atLeast: 1) ?? readyTimeout
        idleTimeout = time(.ms_connection_idle_timeout, atLeast: 1) ?? idleTimeout
        if options.isSet(.ms_dispatch_throttle_bytes) {
            dispatchThrottle = MessageThrottle(
                name: dispatchThrottle.name, maximumBytes: options.int(.ms_dispatch_throttle_bytes))
        }
        socketOptions = SocketOptions(
            noDelay: options.bool(.ms_tcp_nodelay), receiveBuffer: options.int(.ms_tcp_rcvbuf),
            backlog: options.int(.ms_tcp_listen_backlog))
        socketOptions.bindsBeforeConnect = options.bool(.ms_bind_before_connect)
        socketOptions.prioritizesMonitors = options.bool(.mon_use_min_delay_socket)
    }

    mutating func adopt(_ budget: MemoryBudget) {
        let daemons = MessageThrottle(
            name: "mon_daemon_bytes", maximumBytes: budget.daemonBytes, maximumMessages: budget.requestCount)
        let clients = MessageThrottle(
            name: "mon_client_bytes", maximumBytes: budget.clientBytes, maximumMessages: budget.requestCount)
        throttles = [.client: clients, .osd: daemons, .mds: daemons]
        maximumQueuedBytesOfAll = budget.unsentBytes
    }
}
