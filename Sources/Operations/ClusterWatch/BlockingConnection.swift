import CTLS
import CephAuth
import NIOCore
import SystemSupport

#if canImport(Glibc)
    import Glibc
#endif

/// A blocking TCP or TLS connection, with one deadline for all operations.
final class BlockingConnection {
    private var host: String
    private let deadline: ContinuousClock.Instant
    private var socket: Int32 = -1
    private var context: OpaquePointer?
    private var session: OpaquePointer?

    /// - Parameter addresses: the addresses to try in turn; nil looks the host up.
    init(_ host: String, _ port: UInt16, within limit: Duration, addresses: [String]? = nil) throws {
        self.host = host
        deadline = .now + limit
        try connect(to: addresses ?? NameService.system.addresses(of: host), port)
    }

    deinit {
        if let session {
            SSL_shutdown(session)
            SSL_free(session)
        }
        SSL_CTX_free(context)
        if socket >= 0 { close(socket) }
    }

    private func connect(to addresses: [String], _ port: UInt16) throws {
        var reason = "\(host) has no address"
        for (index, text) in addresses.enumerated() {
            guard let address = try? NIOCore.SocketAddress(ipAddress: text, port: Int(port)) else { continue }
            // A host that is off never replies, so each address gets only its share of the time that is left.
            let share = (deadline - .now) / (addresses.count - index)
            let failure = connect(to: address, until: .now + share)
            if failure == 0 { return }
            reason = "\(host):\(port): \(String(cString: strerror(failure)))"
            if socket >= 0 { close(socket) }
            socket = -1
        }
        throw WebhookError(reason)
    }

    /// - Returns: 0, or an error number.
    private func connect(to address: NIOCore.SocketAddress, until limit: ContinuousClock.Instant) -> Int32 {
        socket = Glibc.socket(
            address.protocol.rawValue,
            Int32(SOCK_STREAM.rawValue | SOCK_CLOEXEC.rawValue | SOCK_NONBLOCK.rawValue), 0)
        guard socket >= 0 else { return errno }
        var failure = address.withSockAddr { Glibc.connect(socket, $0, socklen_t($1)) == 0 ? 0 : errno }
        guard failure == EINPROGRESS else { return failure }
        guard isReady(for: POLLOUT, before: limit) else { return ETIMEDOUT }
        var size = socklen_t(MemoryLayout<Int32>.size)
        getsockopt(socket, SOL_SOCKET, SO_ERROR, &failure, &size)
        return failure
    }

    private func wait(for events: Int32) throws {
        guard isReady(for: events, before: deadline) else { throw WebhookError("\(host): timed out") }
    }

    private func isReady(for events: Int32, before limit: ContinuousClock.Instant) -> Bool {
        while true {
            let left = (limit - .now) / .milliseconds(1)
            guard left > 0 else { return false }
            var one = pollfd(fd: socket, events: Int16(events), revents: 0)
            if poll(&one, 1, Int32(left.rounded(.up))) > 0 { return true }
        }
    }

    // MARK: Encryption

    /// Starts TLS with a server, which may be behind a proxy's tunnel.
    func encrypt(for server: String, trusting bundles: [String]) throws {
        host = server
        guard OpenSSL.isReady, let context = SSL_CTX_new(TLS_client_method()) else {
            throw WebhookError("cannot create an OpenSSL context")
        }
        self.context = context
        SSL_CTX_set_default_verify_paths(context)
        _ = bundles.first { SSL_CTX_load_verify_locations(context, $0, nil) == 1 }
        SSL_CTX_set_verify(context, SSL_VERIFY_PEER, nil)
        _ = SSL_CTX_ctrl(context, SSL_CTRL_SET_MIN_PROTO_VERSION, Int(TLS1_2_VERSION), nil)
        guard let session = SSL_new(context), SSL_set_fd(session, socket) == 1 else {
            throw WebhookError("cannot create an OpenSSL session")
        }
        self.session = session
        var address = [UInt8](repeating: 0, count: MemoryLayout<in6_addr>.size)
        let isAddress = inet_pton(AF_INET, host, &address) == 1 || inet_pton(AF_INET6, host, &address) == 1
        if isAddress {
            X509_VERIFY_PARAM_set1_ip_asc(SSL_get0_param(session), host)
        } else {
            SSL_set1_host(session, host)
            var name = Array(host.utf8CString)
            _ = SSL_ctrl(session, SSL_CTRL_SET_TLSEXT_HOSTNAME, Int(TLSEXT_NAMETYPE_host_name), &name)
        }
        _ = try step { SSL_connect(session) }
    }

    /// Repeats a TLS operation until it completes, and waits for the socket in between.
    private func step(_ body: () -> Int32) throws -> Int32 {
        while true {
            ERR_clear_error()
            let result = body()
            guard result <= 0 else { return result }
            let code = SSL_get_error(session, result)
            if code == SSL_ERROR_WANT_READ {
                try wait(for: POLLIN)
            } else if code == SSL_ERROR_WANT_WRITE {
                try wait(for: POLLOUT)
            } else if code == SSL_ERROR_ZERO_RETURN {
                return 0
            } else {
                throw WebhookError("\(host): \(problem)")
            }
        }
    }

    private var problem: String {
        let verdict = SSL_get_verify_result(session)
        if verdict != X509_V_OK { return String(cString: X509_verify_cert_error_string(verdict)) }
        let code = ERR_get_error()
        return code == 0
            ? "connection lost"
            : ERR_reason_error_string(code).map { String(cString: $0) } ?? "TLS error"
    }

    // MARK: Reading and writing

    func write(_ bytes: [UInt8]) throws {
        var rest = bytes[...]
        while !rest.isEmpty {
            let count = try rest.withUnsafeBytes { bytes in
                if let session {
                    return Int(
                        try step { SSL_write(session, bytes.baseAddress, Int32(clamping: bytes.count)) })
                }
                return try plain(POLLOUT) {
                    send(socket, bytes.baseAddress, bytes.count, Int32(MSG_NOSIGNAL))
                }
            }
            guard count > 0 else { throw WebhookError("\(host): connection lost") }
            rest = rest.dropFirst(count)
        }
    }

    /// - Returns: the received bytes; empty at the end of the stream.
    func read() throws -> [UInt8] {
        var bytes = [UInt8](repeating: 0, count: 4096)
        let count = try bytes.withUnsafeMutableBytes { bytes in
            if let session {
                return Int(try step { SSL_read(session, bytes.baseAddress, Int32(bytes.count)) })
            }
            return try plain(POLLIN) { recv(socket, bytes.baseAddress, bytes.count, 0) }
        }
        return Array(bytes.prefix(max(0, count)))
    }

    private func plain(_ events: Int32, _ body: () -> Int) throws -> Int {
        while true {
            let count = body()
            guard count < 0 else { return count }
            switch errno {
            case EAGAIN, EINTR: try wait(for: events)
            default: throw WebhookError("\(host): \(String(cString: strerror(errno)))")
            }
        }
    }
}
