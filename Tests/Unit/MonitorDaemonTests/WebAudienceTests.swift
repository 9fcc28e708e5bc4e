import NIOCore
import Testing
import WebPort

@Suite struct WebAudienceTests {
    private func isServed(
        from client: String, to server: String, host: String = "localhost", isPublic: Bool = false
    ) throws -> Bool {
        let address = try #require(WebAddress(server.contains(":") ? "[::]:9293" : "0.0.0.0:9293"))
        let request = try WebRequest(
            "/", host: host, from: SocketAddress(ipAddress: client, port: 40000),
            to: SocketAddress(ipAddress: server, port: 9293))
        return WebAudience(at: address, isPublic: isPublic).includes(request)
    }

    @Test(arguments: ["127.0.0.1", "::1", "::ffff:127.0.0.1"])
    func `A server on all addresses serves its page over loopback`(ip: String) throws {
        #expect(try isServed(from: ip, to: ip))
        #expect(try !isServed(from: ip, to: ip, host: "example.org"))
    }

    @Test(arguments: [
        ("192.0.2.2", "192.0.2.1"), ("192.0.2.1", "192.0.2.1"), ("127.0.0.6", "192.0.2.1"),
        ("192.0.2.2", "127.0.0.1"), ("2001:db8::1", "2001:db8::2"),
    ])
    func `Other hosts and their proxies get only a public page`(client: String, server: String) throws {
        #expect(try !isServed(from: client, to: server))
        #expect(try isServed(from: client, to: server, isPublic: true))
    }
}
