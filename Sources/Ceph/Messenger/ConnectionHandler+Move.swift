import CephAuth
import CephCommon
import CephEncoding
import Glibc
import NIOCore
import NIOPosix
import SystemPackage
import SystemSupport

/// Moves the socket of a newly authenticated peer off the event loop for unauthenticated peers.
///
/// NIO ties a channel to its loop. The socket therefore gets a second descriptor and a new channel, whose
/// handler continues the protocol where this handler stopped.
extension ConnectionHandler {
    func moveIfDue() {
        guard mustMove, !isMoving, !isDetached, let context else { return }
        // A throttle or the arrival budget refers to this socket until its message is admitted.
        guard !isPaused, admission == nil, admitted == nil, arrival?.isHeldBack != true else { return }
        isMoving = true
        let transport = Transport(self, on: context.channel)
        // Move asynchronously: the channel may be in the middle of a read.
        let moveSoon: @Sendable () -> Void = {
            transport.channel.eventLoop.execute { transport.run { $0.move() } }
        }
        guard unfinishedWrites > 0 else { return moveSoon() }
        context.channel.setOption(.autoRead, value: false).whenFailure { _ in }
        // Flushes stop during the move, so the check for a peer that does not read starts here.
        watchBacklog()
        // This empty write completes only after all earlier writes.
        context.writeAndFlush(wrapOutboundOut(ByteBuffer())).whenComplete { _ in moveSoon() }
    }

    private func move() {
        guard !isDetached, let context else { return }
        (mustMove, isMoving) = (false, false)
        guard let descriptor = duplicate() else {
            // The socket still works here, but shares its loop with unauthenticated peers.
            messenger.log(
                0,
                "\(connection) stays on the event loop for unauthenticated peers: \(Errno.last)"
            )
            context.channel.setOption(.autoRead, value: true).whenFailure { _ in }
            needsFlush = true
            return process()
        }
        let socket = MovingSocket(
            descriptor: descriptor, id: id, connection: connection, wire: wire, peerAddress: peerAddress,
            arriving: arrival?.size)
        endArrival()
        if isCountedActive { counters.activeConnections.subtract() }
        isDetached = true
        context.close(promise: nil)
        messenger.receive(socket)
    }

    private func duplicate() -> CInt? {
        // The descriptor of a closed socket may already have been reused.
        guard let descriptor, context?.channel.isActive == true else { return nil }
        let made = fcntl(descriptor, F_DUPFD_CLOEXEC, 3)
        return made >= 0 ? made : nil
    }

    /// Resumes processing after the socket has moved to its new event loop.
    func settle() {
        guard let context else { return }
        // The connection may have been closed meanwhile.
        guard connection.follow(Transport(self, on: context.channel)) else { return abandon() }
        if wire.isReady { noteOpenSession() }
        watch(after: messenger.configuration.readyTimeout)
        needsFlush = true
        process()
        awaitRest()
    }
}

/// A socket on its way from one event loop to another.
struct MovingSocket: Sendable {
    let descriptor: CInt
    let id: UInt64
    let connection: Connection
    let wire: any WireProtocol
    let peerAddress: EntityAddress
    /// The size of the partly received message, if any.
    let arriving: Int?
}

extension Messenger {
    func receive(_ socket: MovingSocket) {
        ClientBootstrap(group: loop(for: socket.connection.peerType))
            // NIO would turn it on otherwise.
            .channelOption(.tcpOption(.tcp_nodelay), value: configuration.socketOptions.noDelay ? 1 : 0)
            .channelInitializer { channel in
                channel.eventLoop.makeCompletedFuture {
                    let handler = ConnectionHandler(
                        id: socket.id, messenger: self, connection: socket.connection, wire: socket.wire,
                        isServer: true, attempt: 0, peerAddress: socket.peerAddress,
                        counters: self.counters(of: channel.eventLoop))
                    (handler.hasBegun, handler.isAuthenticated) = (true, true)
                    handler.descriptor = socket.descriptor
                    handler.arrival = socket.arriving.map {
                        ConnectionHandler.Arrival(size: $0, began: .now())
                    }
                    try channel.pipeline.syncOperations.addHandler(handler)
                }
            }
            .withConnectedSocket(socket.descriptor)
            .whenFailure { error in
                self.sockets.leave(socket.id)
                self.configuration.authServer?.connectionClosed(socket.id)
                self.lost(socket.connection, over: socket.id, .end("\(error)"), mustWait: false)
            }
    }
}
