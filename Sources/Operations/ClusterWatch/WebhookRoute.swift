import FoundationEssentials

/// The proxy and the trusted certificates for a webhook, from the environment variables that curl reads.
struct WebhookRoute: Sendable {
    struct Proxy: Sendable {
        let host: String
        let port: UInt16
        /// A `Proxy-Authorization` line, or nothing.
        let header: String
    }

    let proxy: Proxy?
    /// The candidates for the CA bundle. The first that can be read counts.
    let bundles: [String]

    /// A static OpenSSL knows only the path of the distribution that built it.
    private static let systemBundles = [
        "/etc/ssl/certs/ca-certificates.crt", "/etc/pki/tls/certs/ca-bundle.crt", "/etc/ssl/ca-bundle.pem",
        "/etc/ssl/cert.pem",
    ]

    init(to host: String, isEncrypted: Bool, environment: [String: String]) throws {
        func value(_ name: String) -> String? {
            [environment[name], environment[name.uppercased()]].compactMap(\.self).first { !$0.isEmpty }
        }
        bundles = value("SSL_CERT_FILE").map { [$0] } ?? Self.systemBundles
        let name = isEncrypted ? "https_proxy" : "http_proxy"
        let isDirect = Self.isExempt(host.lowercased(), by: value("no_proxy") ?? "")
        proxy = isDirect ? nil : try value(name).map { try Self.proxy($0, from: name) }
    }

    private static func isExempt(_ host: String, by list: String) -> Bool {
        let domains =
            list.lowercased().split { $0 == "," || $0 == " " }.map { $0.drop { $0 == "." } } + [
                "localhost", "::1",
            ]
        return host.hasPrefix("127.")
            || domains.contains { $0 == "*" || $0 == host || host.hasSuffix(".\($0)") }
    }

    private static func proxy(_ text: String, from variable: String) throws -> Proxy {
        guard let url = URLComponents(string: text.contains("://") ? text : "http://\(text)"),
            url.scheme == "http",
            let host = url.host, !host.isEmpty, let port = UInt16(exactly: url.port ?? 80)
        else { throw WebhookError("cannot use $\(variable): expected http://[USER:PASSWORD@]HOST:PORT") }
        let credentials = url.user.map { Data("\($0):\(url.password ?? "")".utf8).base64EncodedString() }
        return Proxy(
            host: host.filter { $0 != "[" && $0 != "]" }, port: port,
            header: credentials.map { "Proxy-Authorization: Basic \($0)\r\n" } ?? "")
    }
}
