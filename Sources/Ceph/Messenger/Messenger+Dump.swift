import CephAuth
import CephCluster
import CephCommon
import CephEncoding
import Glibc
import NIOConcurrencyHelpers
import NIOCore

/// Implements `messenger dump` (`AsyncMessenger::dump`). Fields that this messenger does not track are omitted.
extension Messenger {
    /// - Parameters:
    ///   - parts: `listen_sockets`, `connections`, `anon_conns`, `accepting_conns`, `deleted_conns`, or `all`.
    ///   - withTCP: whether to include the kernel's TCP statistics for each socket.
    package func dump(to formatter: inout CephFormatter, parts: Set<String>, withTCP: Bool) {
        let (listeners, lossless, lossy, accepting) = registry.withLockedValue {
            ($0.listeners.count, Array($0.byAddresses.values), Array($0.anonymous), Array($0.accepting))
        }
        // For Ceph, a connection that this side has opened is never anonymous.
        let known = lossless + lossy.filter { $0.target != nil }
        let anonymous = lossy.filter { $0.target == nil }
        func list(_ name: String, _ body: (inout CephFormatter) -> Void) {
            if parts.contains("all") || parts.contains(name) { formatter.array(name, body) }
        }
        func dump(_ connections: [Connection], to list: inout CephFormatter) {
            for connection in connections.sorted(by: { $0.id < $1.id }) {
                list.object("async_connection") { connection.dump(to: &$0, withTCP: withTCP) }
            }
        }
        formatter.int("nonce", configuration.nonce)
        formatter.dump("my_name", name)
        formatter.dump("my_addrs", ownAddresses)
        list("listen_sockets") { sockets in
            for address in ownAddresses.addresses.prefix(listeners) { sockets.dump("socket", address) }
        }
        formatter.int("connections_count", known.count)
        list("connections") { list in
            for connection in known.sorted(by: { $0.id < $1.id }) {
                list.object("connection") {
                    connection.peerAddresses.dump(to: &$0)
                    $0.object("async_connection") { connection.dump(to: &$0, withTCP: withTCP) }
                }
            }
        }
        list("anon_conns") { dump(anonymous, to: &$0) }
        list("accepting_conns") { dump(accepting, to: &$0) }
        // Closed connections are not kept.
        list("deleted_conns") { _ in }
    }
}

extension Connection {
    fileprivate func dump(to formatter: inout CephFormatter, withTCP: Bool) {
        let state = state.withLockedValue { $0 }
        formatter.string("state", state.phase.stateName(isServer: target == nil))
        formatter.int("messenger_nonce", messenger.configuration.nonce)
        formatter.object("status") {
            $0.bool("connected", state.phase == .ready)
            $0.bool("loopback", false)
        }
        let descriptor = state.transport?.descriptor
        if let descriptor { formatter.int("socket_fd", descriptor) } else { formatter.null("socket_fd") }
        if withTCP, let information = descriptor.flatMap(TCPInformation.init) {
            formatter.object("tcp_info", information.dump)
        } else {
            formatter.null("tcp_info")
        }
        formatter.int("conn_id", id)
        formatter.object("peer") { peer in
            let name = state.authentication?.entityName ?? AuthEntityName()
            peer.object("entity_name") {
                $0.int("type", name.type.rawValue)
                $0.string("type_str", name.type.name)
                $0.string("id", name.id)
            }
            peer.string("type", state.peerName.type.name)
            peer.int("id", state.peerName.number)
            peer.int("global_id", state.authentication?.globalID ?? 0)
            peer.dump("addr", state.peerAddresses)
        }
        formatter.dump("socket_addr", state.socketAddress)
        formatter.object("protocol") { wire in
            wire.object(state.isV2 ? "v2" : "v1") {
                $0.string("state", state.phase.protocolState(isServer: target == nil))
                $0.string("con_mode", state.mode.name ?? "unknown")
                $0.int("connect_seq", state.session.connectSeq)
                $0.int("peer_global_seq", state.session.peerGlobalSeq)
                if state.isV2 { state.dumpFrames(to: &$0) }
            }
        }
    }
}

extension ConnectionState {
    /// Dumps the encryption and compression settings of msgr v2 frames.
    fileprivate func dumpFrames(to formatter: inout CephFormatter) {
        func both(_ name: String, _ method: String) {
            formatter.object(name) {
                $0.string("rx", method)
                $0.string("tx", method)
            }
        }
        // Peers that know only msgr 2.0 are refused.
        formatter.bool("rev1", true)
        both("crypto", mode == .secure ? "AES-128-GCM" : "PLAIN")
        both("compression", compression?.name ?? "UNCOMPRESSED")
    }
}

extension ConnectionState.Phase {
    fileprivate func stateName(isServer: Bool) -> String {
        switch self {
        case .handshaking: isServer ? "STATE_ACCEPTING" : "STATE_CONNECTING"
        case .connecting: "STATE_CONNECTING"
        case .ready: "STATE_CONNECTION_ESTABLISHED"
        case .standby: "STATE_NONE"
        case .closed: "STATE_CLOSED"
        }
    }

    fileprivate func protocolState(isServer: Bool) -> String {
        switch self {
        case .handshaking: isServer ? "START_ACCEPT" : "START_CONNECT"
        case .connecting: "CONNECTING"
        case .ready: "READY"
        case .standby: "STANDBY"
        case .closed: "CLOSED"
        }
    }
}

/// The kernel's statistics for a TCP connection (src/common/tcp_info.cc).
private struct TCPInformation {
    private let values: tcp_info

    /// - Returns: nil if the descriptor is not a TCP socket.
    init?(_ descriptor: CInt) {
        var values = tcp_info()
        var size = socklen_t(MemoryLayout<tcp_info>.size)
        // Sound: the kernel writes at most `size` bytes.
        guard unsafe getsockopt(descriptor, CInt(IPPROTO_TCP), TCP_INFO, &values, &size) == 0 else {
            return nil
        }
        self.values = values
    }

    private static let states = [
        "", "established", "syn sent", "syn recv", "fin wait1", "fin wait2", "time wait", "close",
        "close wait",
        "last ack", "listen", "closing",
    ]
    private static let options: [(bit: UInt8, name: String)] = [
        (1, "timestamps"), (2, "sack"), (4, "wscale"), (8, "ecn"), (16, "ecn seen"), (32, "syn data"),
    ]

    func dump(to formatter: inout CephFormatter) {
        let state = Int(values.tcpi_state)
        formatter.string("tcpi_state", Self.states.indices.contains(state) ? Self.states[state] : "UNKNOWN")
        let numbers: [(String, UInt32)] = [
            ("retransmits", UInt32(values.tcpi_retransmits)), ("probes", UInt32(values.tcpi_probes)),
            ("backoff", UInt32(values.tcpi_backoff)), ("rto_us", values.tcpi_rto),
            ("ato_us", values.tcpi_ato), ("snd_mss", values.tcpi_snd_mss), ("rcv_mss", values.tcpi_rcv_mss),
            ("unacked", values.tcpi_unacked), ("lost", values.tcpi_lost), ("retrans", values.tcpi_retrans),
            ("pmtu", values.tcpi_pmtu), ("rtt_us", values.tcpi_rtt), ("rttvar_us", values.tcpi_rttvar),
            ("total_retrans", values.tcpi_total_retrans),
            ("last_data_sent_ms", values.tcpi_last_data_sent),
            ("last_ack_sent_ms", values.tcpi_last_ack_sent),
            ("last_data_recv_ms", values.tcpi_last_data_recv),
            ("last_ack_recv_ms", values.tcpi_last_ack_recv),
        ]
        for (name, value) in numbers { formatter.int("tcpi_" + name, value) }
        let set = Self.options.filter { values.tcpi_options & $0.bit != 0 }.map(\.name)
        formatter.strings("tcpi_options", each: "option", set)
    }
}
