import NIOCore

/// A connection's socket, usable from any thread.
struct Transport: Sendable {
    let id: UInt64
    let channel: any Channel
    /// The socket itself, for questions to the kernel.
    let descriptor: CInt?
    private let handler: NIOLoopBound<ConnectionHandler>

    init(_ handler: ConnectionHandler, on channel: any Channel) {
        id = handler.id
        self.channel = channel
        descriptor = handler.descriptor
        self.handler = NIOLoopBound(handler, eventLoop: channel.eventLoop)
    }

    /// Sends the connection's queued messages. Several calls within one turn of the event loop count as one.
    func flush() {
        if channel.eventLoop.inEventLoop, handler.value.isProcessing {
            handler.value.needsFlush = true
        } else {
            channel.eventLoop.execute { handler.value.flush() }
        }
    }

    /// Runs `body` on the socket's event loop, at once where that is this thread.
    func run(_ body: @escaping @Sendable (ConnectionHandler) -> Void) {
        if channel.eventLoop.inEventLoop {
            body(handler.value)
        } else {
            channel.eventLoop.execute { body(handler.value) }
        }
    }

    /// Closes the socket without a report to its connection.
    func abandon() {
        run { $0.abandon() }
    }
}
