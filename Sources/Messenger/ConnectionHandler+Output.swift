import Glibc
import NIOCore

/// How bytes get from the protocol to the socket.
///
/// A socket nearly always takes them at once, and the way through the channel costs a third as much as the kernel's work. So the
/// channel gets only what has to wait, and what fails: it reports the error.
extension ConnectionHandler {
    /// Bytes of room that stay for the next output. There are thousands of clients, and few lossless peers.
    private var keptRoom: Int { isLossless ? 256 << 10 : 1024 }

    func writeOutput() {
        guard !isMoving, let context, var bytes = wire.takeOutput() else { return }
        lastActivity = .now()
        counters.sentBytes.add(bytes.readableBytes)
        // Nothing overtakes what waits. The number of a closed socket may be another one's by now.
        if unfinishedWrites == 0, let descriptor, context.channel.isActive {
            let sent = bytes.withUnsafeReadableBytes {
                send(descriptor, $0.baseAddress, $0.count, Int32(MSG_DONTWAIT | MSG_NOSIGNAL))
            }
            if sent == bytes.readableBytes { return wire.reuse(output: &bytes, upTo: keptRoom) }
            bytes.moveReaderIndex(forwardBy: max(sent, 0))
        }
        unfinishedWrites += 1
        let written = context.eventLoop.makePromise(of: Void.self)
        written.futureResult.assumeIsolated().whenComplete { _ in self.unfinishedWrites -= 1 }
        context.writeAndFlush(wrapOutboundOut(bytes), promise: written)
    }
}
