import NIOCore

/// A connection's socket, usable from any thread.
///
/// - Note: `@unchecked`: the handler is used only on its event loop. All other properties are `Sendable` constants.
final class Transport: @unchecked Sendable {
    let id: UInt64
    let channel: any Channel
    /// The socket's file descriptor, for `getsockopt` calls.
    let descriptor: CInt?
    private let loop: any EventLoop
    /// Used on `loop` only.
    private let handler: ConnectionHandler

    init(_ handler: ConnectionHandler, on channel: any Channel) {
        id = handler.id
        self.channel = channel
        descriptor = handler.descriptor
        loop = channel.eventLoop
        self.handler = handler
    }

    /// Sends the connection's queued messages. Several calls within one turn of the event loop count as one.
    func flush() {
        if loop.inEventLoop, handler.isProcessing {
            handler.needsFlush = true
        } else {
            loop.execute { self.handler.flush() }
        }
    }

    /// Runs `body` on the socket's event loop, at once where that is this thread.
    func run(_ body: @escaping @Sendable (ConnectionHandler) -> Void) {
        if loop.inEventLoop {
            body(handler)
        } else {
            loop.execute { body(self.handler) }
        }
    }

    /// Closes the socket without notifying its connection.
    func abandon() {
        run { $0.abandon() }
    }
}
