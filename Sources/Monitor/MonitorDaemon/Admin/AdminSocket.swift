import CephEncoding
import Glibc
import Monitor
import NIOCore
import NIOPosix
import SystemSupport
import WebPort

/// The socket of `ceph daemon PATH …` (src/common/admin_socket.cc).
///
/// A client sends one command as JSON, terminated by a zero byte. The reply is a length (u32, big-endian)
/// followed by that many bytes. In the older protocol, which some programs still use, a command is a
/// four-byte number.
final class AdminSocket: Sendable {
    private let path: String
    private let channel: any Channel

    private init(path: String, channel: any Channel) {
        self.path = path
        self.channel = channel
    }

    /// Creates the socket.
    /// - Parameter mode: the socket's permissions (`admin_socket_mode`); nil for 0755, which admits only the
    ///   owner.
    /// - Throws: ``UsageError`` if another process is listening on this socket.
    static func open(
        _ path: String, mode: mode_t? = nil, on loop: any EventLoop, commands: NIOLoopBound<AdminCommands>
    ) async throws -> AdminSocket {
        guard let address = sockaddr_un(path: path).map({ NIOCore.SocketAddress($0) }) else {
            throw UsageError("admin_socket \(path): the path is too long for a socket; set a shorter one")
        }
        // A socket without a listener was left by a killed process.
        if FileSystem.exists(path) {
            let other = try? await ClientBootstrap(group: loop).connect(to: address).get()
            guard other == nil else {
                try? await other?.close()
                throw UsageError("admin_socket \(path): another process is listening on this socket")
            }
            try? FileSystem.remove(path)
        }
        let clients = BoundedChannels(limit: 32)
        let channel = try await ServerBootstrap(group: loop)
            .childChannelInitializer { channel in
                clients.add(channel)
                return channel.eventLoop.makeCompletedFuture {
                    try channel.pipeline.syncOperations.addHandler(
                        AdminConnection(commands: commands, loop: loop))
                }
            }
            .bind(to: address).get()
        chmod(path.cephCString, mode ?? 0o755)
        return AdminSocket(path: path, channel: channel)
    }

    func close() async throws {
        try await channel.close().get()
        try? FileSystem.remove(path)
    }
}

/// A client of the socket.
private final class AdminConnection: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer
    typealias OutboundOut = ByteBuffer

    private static let longestCommand = 1 << 20
    /// The timeout for receiving the command.
    private static let timeout = TimeAmount.seconds(10)
    private let commands: NIOLoopBound<AdminCommands>
    private let loop: any EventLoop
    private var received = ByteBuffer()
    /// Whether the connection's one command has been received.
    private var hasCommand = false

    init(commands: NIOLoopBound<AdminCommands>, loop: any EventLoop) {
        self.commands = commands
        self.loop = loop
    }

    func channelActive(context: ChannelHandlerContext) {
        let bound = NIOLoopBound((self, context), eventLoop: context.eventLoop)
        context.eventLoop.scheduleTask(in: Self.timeout) {
            let (connection, context) = bound.value
            if !connection.hasCommand { context.close(promise: nil) }
        }
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        guard !hasCommand else { return }
        var bytes = unwrapInboundIn(data)
        received.writeBuffer(&bytes)
        guard received.readableBytes <= Self.longestCommand else { return context.close(promise: nil) }
        guard let text = takeCommand() else { return }
        hasCommand = true
        let channel = context.channel
        loop.execute { [commands] in
            commands.value.run(text) { output in
                var reply = ByteBuffer(integer: UInt32(output.readableBytes))
                reply.writeImmutableBuffer(output)
                channel.writeAndFlush(reply).whenComplete { _ in channel.close(promise: nil) }
            }
        }
    }

    /// - Returns: nil until the command is complete.
    private func takeCommand() -> String? {
        let bytes = received.readableBytesView
        if bytes.first == 0 {
            guard let number = received.readInteger(as: UInt32.self) else { return nil }
            let names = ["0", "perfcounters_dump", "perfcounters_schema"]
            return #"{"prefix":"\#(number < names.count ? names[Int(number)] : "\(number)")"}"#
        }
        guard let end = bytes.firstIndex(where: { $0 == 0 || $0 == UInt8(ascii: "\n") }) else { return nil }
        return received.readBytes(length: end - received.readerIndex).map(String.init(cephBytes:))
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) { context.close(promise: nil) }
}
