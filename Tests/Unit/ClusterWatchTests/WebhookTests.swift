import NIOConcurrencyHelpers
import NIOCore
import NIOPosix
import TestSupport
import Testing

@testable import ClusterWatch

/// Delivery of alerts to a local server.
@Suite(.ownThreads) struct WebhookTests {
    @Test func `A URL gives the host, port, path and encryption`() throws {
        let plain = try Webhook("http://127.0.0.1:8080/a/b?c=d")
        #expect((plain.host, plain.port, plain.path) == ("127.0.0.1", 8080, "/a/b?c=d") && !plain.isEncrypted)
        let encrypted = try Webhook("https://hooks.example.org")
        #expect((encrypted.port, encrypted.path) == (443, "/") && encrypted.isEncrypted)
        #expect(try Webhook("http://[::1]:9/x").host == "::1")
        for text in ["", "x", "ftp://a/b", "http://", "http://name:word@host/", "http://a:0/"] {
            #expect(throws: WebhookError.self, "\(text)") { try Webhook(text) }
        }
    }

    /// Replies to every request with a fixed text, and records the request.
    private final class Listener: ChannelInboundHandler, Sendable {
        typealias InboundIn = ByteBuffer
        private let answer: String
        private let heard: NIOLockedValueBox<String>

        init(_ answer: String, _ heard: NIOLockedValueBox<String>) {
            (self.answer, self.heard) = (answer, heard)
        }

        func channelRead(context: ChannelHandlerContext, data: NIOAny) {
            let text = String(buffer: unwrapInboundIn(data))
            let all = heard.withLockedValue { heard in
                heard += text
                return heard
            }
            guard all.hasSuffix("}") else { return }
            let channel = context.channel
            channel.writeAndFlush(ByteBuffer(string: answer)).whenComplete { _ in channel.close(promise: nil)
            }
        }
    }

    private func post(answer: String) async throws -> String {
        let heard = NIOLockedValueBox("")
        let server = try await ServerBootstrap(group: .singletonMultiThreadedEventLoopGroup)
            .childChannelInitializer { channel in
                channel.eventLoop.makeCompletedFuture {
                    try channel.pipeline.syncOperations.addHandler(Listener(answer, heard))
                }
            }
            .bind(host: "127.0.0.1", port: 0).get()
        defer { server.close(promise: nil) }
        let webhook = try Webhook("http://127.0.0.1:\(server.localAddress?.port ?? 0)/hook")
        try await NIOThreadPool.singleton.runIfActive {
            try webhook.post(Array(#"{"text":"ä"}"#.utf8), within: .seconds(600))
        }
        return heard.withLockedValue { $0 }
    }

    @Test func `A message arrives intact`() async throws {
        let heard = try await post(answer: "HTTP/1.1 204 No Content\r\n\r\n")
        #expect(heard.hasPrefix("POST /hook HTTP/1.1\r\nHost: 127.0.0.1:"))
        #expect(heard.contains("\r\nContent-Length: 13\r\n") && heard.hasSuffix("\r\n\r\n{\"text\":\"ä\"}"))
    }

    @Test func `An error status or an invalid response fails the delivery`() async throws {
        for answer in ["HTTP/1.1 500 Broken\r\n\r\n", "HTTP/1.1 302 Found\r\n\r\n", "hello\n"] {
            await #expect(throws: WebhookError.self, "\(answer)") { try await post(answer: answer) }
        }
    }

    @Test(arguments: [(400, true), (404, true), (429, false), (503, false)])
    func `Only a status that concerns the message counts as a rejection`(status: Int, isRejection: Bool) async
    {
        let error = await #expect(throws: WebhookError.self) {
            try await post(answer: "HTTP/1.1 \(status) No\r\n\r\n")
        }
        #expect(error?.isRejection == isRejection)
    }

    @Test func `An address that never replies leaves time for the next`() async throws {
        let group = MultiThreadedEventLoopGroup.singleton
        let silent = try await ServerBootstrap(group: group).serverChannelOption(.backlog, value: 0)
            .serverChannelOption(.autoRead, value: false).bind(host: "127.0.0.2", port: 0).get()
        defer { silent.close(promise: nil) }
        let port = try #require(silent.localAddress?.port)
        let second = try await ServerBootstrap(group: group).bind(host: "127.0.0.3", port: port).get()
        defer { second.close(promise: nil) }
        try await NIOThreadPool.singleton.runIfActive {
            // Once its queue is full, the kernel ignores further requests for the silent server.
            let queued = try BlockingConnection("127.0.0.2", UInt16(port), within: .seconds(60))
            try withExtendedLifetime(queued) {
                _ = try BlockingConnection(
                    "hook.test", UInt16(port), within: .seconds(6),
                    addresses: ["127.0.0.2", "127.0.0.3", "127.0.0.3"])
            }
        }
    }
}
