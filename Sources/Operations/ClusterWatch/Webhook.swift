import CephCommon
import CephEncoding
import FoundationEssentials
import SystemSupport

/// An HTTP or HTTPS endpoint that receives alerts as POST requests with JSON.
package struct Webhook: Sendable {
    let host: String
    let port: UInt16
    let isEncrypted: Bool
    /// The path, including the query.
    let path: String
    private let route: WebhookRoute

    /// - Parameter text: a URL such as `https://hooks.example.org/ceph`.
    /// - Throws: ``WebhookError`` for an invalid or unsupported URL. No error quotes the URL, whose path is a secret.
    package init(_ text: String, environment: [String: String] = Invocation.environment) throws {
        guard let url = URLComponents(string: text), let host = url.host, !host.isEmpty,
            let scheme = url.scheme?.lowercased(), ["http", "https"].contains(scheme)
        else { throw WebhookError("needs one URL such as https://hooks.example.org/ceph") }
        guard url.user == nil, url.password == nil else {
            throw WebhookError(
                "does not support a user name or password; use a URL with a secret path, or a proxy that adds them"
            )
        }
        isEncrypted = scheme == "https"
        guard let port = UInt16(exactly: url.port ?? (isEncrypted ? 443 : 80)), port > 0 else {
            throw WebhookError("has the invalid port \(url.port ?? 0)")
        }
        self.port = port
        self.host = String(host.drop { $0 == "[" }.prefix { $0 != "]" })
        route = try WebhookRoute(to: self.host, isEncrypted: isEncrypted, environment: environment)
        let resource = url.percentEncodedPath.isEmpty ? "/" : url.percentEncodedPath
        path = resource + (url.percentEncodedQuery.map { "?\($0)" } ?? "")
    }

    /// Sends one message, and waits for the status of the response.
    func post(_ body: [UInt8], within limit: Duration = .seconds(10)) throws {
        let connection = try BlockingConnection(
            route.proxy?.host ?? host, route.proxy?.port ?? port, within: limit)
        let server = host.contains(":") ? "[\(host)]:\(port)" : "\(host):\(port)"
        var start = "POST \(path) HTTP/1.1\r\n"
        if let proxy = route.proxy, isEncrypted {
            try connection.write(
                Array("CONNECT \(server) HTTP/1.1\r\nHost: \(server)\r\n\(proxy.header)\r\n".utf8))
            let (status, text) = try Self.readStatus(
                connection, until: "\r\n\r\n", from: "the proxy \(proxy.host):\(proxy.port)")
            guard (200..<300).contains(status) else { throw WebhookError(text) }
        } else if let proxy = route.proxy {
            start = "POST http://\(server)\(path) HTTP/1.1\r\n\(proxy.header)"
        }
        if isEncrypted { try connection.encrypt(for: host, trusting: route.bundles) }
        let head =
            "\(start)Host: \(server)\r\nUser-Agent: monctl\r\nContent-Type: application/json\r\n"
            + "Content-Length: \(body.count)\r\nConnection: close\r\n\r\n"
        try connection.write(Array(head.utf8) + body)
        let (status, text) = try Self.readStatus(connection, until: "\n", from: server)
        guard (200..<300).contains(status) else {
            // The exceptions concern the connection or the sender: a proxy's credentials, a timeout, a rate limit.
            throw WebhookError(
                text, isRejection: (400..<500).contains(status) && ![407, 408, 429].contains(status))
        }
    }

    /// - Returns: the status of a response, and a sentence that reports it.
    private static func readStatus(_ connection: BlockingConnection, until end: String, from peer: String)
        throws -> (status: UInt16, text: String)
    {
        var response: [UInt8] = []
        while !response.contains(end.utf8), response.count < 16384 {
            let more = try connection.read()
            guard !more.isEmpty else { break }
            response += more
        }
        // HTTP/1.1 204 No Content
        let line = String(decoding: response.prefix { $0 != 13 && $0 != 10 }, as: UTF8.self)
        let words = line.split(separator: " ", maxSplits: 1)
        guard line.hasPrefix("HTTP/"), let status = words.last.flatMap({ UInt16($0.prefix(3)) }) else {
            throw WebhookError("\(peer) did not send an HTTP response")
        }
        return (status, "\(peer) returned \(words.last ?? "")")
    }
}

package struct WebhookError: Error, CustomStringConvertible {
    package let description: String
    /// Whether the server has refused this message, and may accept others.
    let isRejection: Bool

    init(_ description: String, isRejection: Bool = false) {
        self.description = description
        self.isRejection = isRejection
    }
}

extension AlertState.Notice {
    /// The JSON body for the webhook. Chat services display `text`, and programs read the other fields.
    func message(of cluster: String) -> [UInt8] {
        var formatter = CephFormatter.strict(.json)
        formatter.object("") { fields in
            fields.string("text", ChatText.escape(sentence))
            fields.string("alert", alert.kind.rawValue)
            fields.string("subject", alert.subject)
            fields.string("state", state.rawValue)
            fields.stream("time", UTime(seconds: UInt32(max(0, min(time, 4e9)))))
            fields.string("cluster", cluster)
            if let cause {
                fields.string("who", cause.who)
                if let from = cause.from { fields.string("from", from) }
                fields.string("command", cause.command)
            }
        }
        return formatter.drain()
    }

    private var sentence: String {
        if state == .ended { return "resolved: \(alert.text)" }
        guard let cause else { return alert.text }
        return "\(alert.text) (\(cause.command) by \(cause.who)\(cause.from.map { " from \($0)" } ?? ""))"
    }
}
