import Foundation
import TestSupport
import Testing

@testable import ClusterWatch

@Suite(.enabled(if: FileManager.default.fileExists(atPath: "/usr/bin/python3"), "the proxy needs python3"))
struct WebhookTLSTests {
    @Test(
        arguments: [
            ("hook.invalid", true, nil), ("other.invalid", true, "mismatch"),
            ("hook.invalid", false, "certificate"),
        ] as [(String, Bool, String?)])
    func `An alert passes a proxy over TLS, and only to a trusted server of that name`(
        host: String, isTrusted: Bool, failure: String?
    ) throws {
        let directory = try TemporaryDirectory()
        defer { withExtendedLifetime(directory) {} }
        let pem = "\(directory.path)/hook.pem"
        let request = "req -x509 -newkey ed25519 -nodes -subj /CN=hook.invalid -keyout \(pem) -out \(pem)"
        try #require(
            try Program.run("/usr/bin/openssl", request.split(separator: " ").map(String.init)).status == 0)
        let (proxy, output) = (Process(), Pipe())
        proxy.executableURL = URL(fileURLWithPath: "/usr/bin/python3")
        proxy.arguments = ["\(Repository.scripts)/tls_proxy.py", pem]
        (proxy.standardOutput, proxy.standardError) = (output, FileHandle.nullDevice)
        try proxy.start()
        defer { proxy.crash() }
        func read() -> String { String(decoding: output.fileHandleForReading.availableData, as: UTF8.self) }
        let environment = [
            "HTTPS_PROXY": "http://a:b@127.0.0.1:\(read())", "SSL_CERT_FILE": isTrusted ? pem : "",
        ]
        do {
            try Webhook("https://\(host)/ceph", environment: environment).post(
                Array("{}".utf8), within: .seconds(300))
            let heard = read()
            #expect(
                failure == nil && heard.hasPrefix("CONNECT hook.invalid:443 ")
                    && heard.contains("POST /ceph "))
            #expect(heard.ranges(of: "Proxy-Authorization: Basic YTpi").count == 1)
        } catch {
            #expect(failure.map("\(error)".contains) == true, "\(error)")
        }
    }

    @Test(arguments: [("a.example.org", false), ("badexample.org", true), ("127.0.0.1", false)])
    func `Loopback and the domains of no_proxy are reached directly`(host: String, usesProxy: Bool) throws {
        let route = try WebhookRoute(
            to: host, isEncrypted: false,
            environment: ["http_proxy": "proxy:3128", "no_proxy": "x, .example.org"])
        #expect((route.proxy?.port == 3128) == usesProxy)
    }
}
