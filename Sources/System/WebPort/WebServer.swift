import Glibc
import NIOCore
import NIOHTTP1
import NIOPosix
import SystemSupport

/// A minimal HTTP server for unauthenticated clients. To bound their cost, it serves one request per
/// connection and few connections at a time.
package final class WebServer: Sendable {
    package typealias Responder = @Sendable (WebRequest) -> EventLoopFuture<WebResponse>

    private let channel: any Channel

    private init(_ channel: any Channel) { self.channel = channel }

    /// - Parameter timeout: the maximum lifetime of a connection.
    package static func open(
        _ address: WebAddress, on loop: any EventLoop, timeout: TimeAmount = .seconds(10),
        respond: @escaping Responder
    ) -> EventLoopFuture<WebServer> {
        guard let host = NameService.system.addresses(of: address.host).first else {
            return loop.makeFailedFuture(
                IOError(errnoCode: EADDRNOTAVAIL, reason: "\(address.host) has no address"))
        }
        let clients = BoundedChannels(limit: 32)
        return ServerBootstrap(group: loop)
            .serverChannelOption(.socketOption(.so_reuseaddr), value: 1)
            .serverChannelOption(.maxMessagesPerRead, value: 1)
            .serverChannelInitializer { channel in
                channel.eventLoop.makeCompletedFuture {
                    try channel.pipeline.syncOperations.addHandler(PacedAccept())
                }
            }
            // A typical request fits in this buffer. Nothing is read after the first request.
            .childChannelOption(.recvAllocator, value: FixedSizeRecvByteBufferAllocator(capacity: 1024))
            .childChannelOption(.maxMessagesPerRead, value: 1)
            .childChannelInitializer { channel in
                clients.add(channel)
                // Close connections that send no request or do not read the response.
                channel.eventLoop.scheduleTask(in: timeout) { channel.close(promise: nil) }
                return channel.eventLoop.makeCompletedFuture {
                    try channel.pipeline.syncOperations.configureHTTPServerPipeline(withErrorHandling: true)
                    try channel.pipeline.syncOperations.addHandler(Handler(respond))
                }
            }
            .bind(host: host, port: address.port).map(WebServer.init)
    }

    package var port: Int? { channel.localAddress?.port }

    package func close() async throws { try await channel.close().get() }

    /// A future that completes when the server has stopped listening.
    package var end: EventLoopFuture<Void> { channel.closeFuture }

    private final class Handler: ChannelInboundHandler {
        typealias InboundIn = HTTPServerRequestPart
        typealias OutboundOut = HTTPServerResponsePart

        private let respond: Responder
        private var hasRequest = false

        init(_ respond: @escaping Responder) { self.respond = respond }

        func channelRead(context: ChannelHandlerContext, data: NIOAny) {
            guard case .head(let head) = unwrapInboundIn(data), !hasRequest else { return }
            hasRequest = true
            let channel = context.channel
            _ = channel.setOption(.autoRead, value: false)
            let request = WebRequest(
                head.uri, host: head.headers.first(name: "host"), from: channel.remoteAddress,
                to: channel.localAddress
            ) { channel.isActive }
            respond(request).whenComplete { result in
                let response =
                    (try? result.get())
                    ?? WebResponse("internal error; try again later\n", status: .internalServerError)
                let responseHead = HTTPResponseHead(
                    version: .http1_1, status: response.status, headers: response.headers)
                channel.write(HTTPServerResponsePart.head(responseHead), promise: nil)
                channel.write(HTTPServerResponsePart.body(.byteBuffer(response.body)), promise: nil)
                channel.writeAndFlush(HTTPServerResponsePart.end(nil)).whenComplete { _ in
                    channel.close(promise: nil)
                }
            }
        }
    }
}

/// Accepts connections one at a time, with a pause between them. The others wait in the kernel's backlog,
/// where they cost the process nothing.
private final class PacedAccept: ChannelOutboundHandler {
    typealias OutboundIn = any Channel

    private static let pause = TimeAmount.milliseconds(20)

    func read(context: ChannelHandlerContext) {
        let next = NIOLoopBound(context, eventLoop: context.eventLoop)
        context.eventLoop.scheduleTask(in: Self.pause) { next.value.read() }
    }
}
