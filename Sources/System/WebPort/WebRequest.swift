import NIOCore

/// An HTTP request: its path, query parameters and Host header.
package struct WebRequest: Sendable {
    package let path: String
    private let query: [String: String]
    /// The request's Host header, which the client controls.
    private let host: String?
    /// Whether both ends of the connection have loopback addresses. Port forwarders and sidecar proxies connect for
    /// other hosts from a local address, so the client's address alone is not enough.
    fileprivate let isOverLoopback: Bool
    private let isOpen: @Sendable () -> Bool

    /// - Parameters:
    ///   - client: the remote address of the connection.
    ///   - server: the local address of the connection.
    ///   - isOpen: returns whether the client is still waiting for the response.
    package init(
        _ uri: String, host: String?, from client: SocketAddress? = nil, to server: SocketAddress? = nil,
        isOpen: @escaping @Sendable () -> Bool = { true }
    ) {
        let parts = uri.split(separator: "?", maxSplits: 1, omittingEmptySubsequences: false)
        path = parts.first.map(String.init) ?? ""
        let pairs = parts.dropFirst().first?.split(separator: "&") ?? []
        query = Dictionary(
            pairs.map { pair in
                let name = pair.prefix { $0 != "=" }
                return (String(name), String(pair.dropFirst(name.count + 1)))
            }, uniquingKeysWith: { $1 })
        self.host = host
        self.isOpen = isOpen
        isOverLoopback = [client, server].allSatisfy { $0?.ipAddress.map(WebAddress.isLoopback) ?? false }
    }

    /// Whether the client is still waiting for the response.
    package var isClientWaiting: Bool { isOpen() }

    package func has(_ name: String) -> Bool { query[name] != nil }

    /// Returns a query parameter as seconds since 1970, or nil if it is missing or invalid.
    package func time(_ name: String) -> Double? {
        query[name].flatMap(Double.init).flatMap { (0..<Double(UInt32.max)).contains($0) ? $0 : nil }
    }

    /// Whether the Host header is absent, `localhost` or an IP address. This prevents DNS rebinding, in which
    /// a site points its own name at this host to read the page through a visitor's browser.
    package var hasTrustedHostHeader: Bool {
        guard let host else { return true }
        let end = host.lastIndex(of: "]").map { host.index(after: $0) } ?? host.lastIndex(of: ":")
        let name = WebAddress.withoutBrackets(host[..<(end ?? host.endIndex)])
        return name.lowercased() == "localhost" || (try? SocketAddress(ipAddress: name, port: 0)) != nil
    }
}

/// The address on which a ``WebServer`` listens.
package struct WebAddress: Sendable {
    package let host: String
    package var port: Int

    /// - Parameter text: `HOST:PORT`, `[::1]:9293`, or only a port, to listen on all addresses.
    /// - Returns: nil for anything else.
    package init?(_ text: String) {
        let colon = text.lastIndex(of: ":")
        guard let port = UInt16(colon.map { text[text.index(after: $0)...] } ?? text[...]) else { return nil }
        host = colon.map { Self.withoutBrackets(text[..<$0]) } ?? "0.0.0.0"
        self.port = Int(port)
    }

    /// Whether a server on this address accepts connections to a loopback address.
    fileprivate var includesLoopback: Bool {
        ["localhost", "0.0.0.0", "::"].contains(host) || Self.isLoopback(host)
    }

    fileprivate static func isLoopback(_ ip: String) -> Bool {
        ip == "::1" || ip.hasPrefix("127.") || ip.hasPrefix("::ffff:127.")
    }

    fileprivate static func withoutBrackets(_ host: Substring) -> String {
        String(host.drop { $0 == "[" }.prefix { $0 != "]" })
    }
}

/// The clients that may see a page with detailed information about the cluster.
package enum WebAudience: Sendable {
    case everybody
    /// Only clients on this host that connect to a loopback address.
    case thisHost
    case nobody

    /// - Parameter isPublic: whether the operator has opened the page to other hosts.
    package init(at address: WebAddress, isPublic: Bool) {
        self = isPublic ? .everybody : address.includesLoopback ? .thisHost : .nobody
    }

    package func includes(_ request: WebRequest) -> Bool {
        switch self {
        case .everybody: true
        case .thisHost: request.isOverLoopback && request.hasTrustedHostHeader
        case .nobody: false
        }
    }
}
