import CephCommon
import Glibc
import NIOCore

/// Writes the protocol's output to the socket.
///
/// A socket nearly always accepts the bytes immediately, and NIO's channel adds a third to the cost of the system call.
/// The channel is therefore used only for bytes that must wait, and after a failed write, to report the error.
extension ConnectionHandler {
    /// The buffer capacity kept for the next output. It is small for clients, of which there are thousands.
    private var retainedCapacity: Int { isLossless ? 256 << 10 : 1024 }

    /// Reads the peer's banner if it has arrived with the connection. The reply then shares a write with this side's
    /// banner, which saves a round trip. The channel reports errors and EOF later.
    func readEarlyBanner() -> ByteBuffer? {
        guard let descriptor else { return nil }
        var bytes = ByteBuffer()
        // Sound: `recv` writes at most the reserved size, and returns how much it wrote.
        unsafe bytes.writeWithUnsafeMutableBytes(minimumWritableBytes: Self.bannerSize) {
            unsafe max(recv(descriptor, $0.baseAddress, Self.bannerSize, Int32(MSG_DONTWAIT)), 0)
        }
        return bytes.readableBytes > 0 ? bytes : nil
    }

    /// The size of the banner of msgr v2, with its features.
    private static let bannerSize = 26

    func writeOutput() {
        guard !isMoving, let context, var bytes = wire.takeOutput() else { return }
        lastActivity = .now()
        counters.sentBytes.add(bytes.readableBytes)
        writtenBytes += bytes.readableBytes
        // NIO's channel gets only the bytes that the kernel does not accept at once.
        // A direct write must not overtake pending writes. A closed socket's descriptor may have been reused.
        if unfinishedWrites == 0, let descriptor, context.channel.isActive {
            let sent = Self.sendWithoutWaiting(bytes, to: descriptor)
            if sent == bytes.readableBytes { return wire.reuse(output: &bytes, upTo: retainedCapacity) }
            bytes.moveReaderIndex(forwardBy: max(sent, 0))
        }
        unfinishedWrites += 1
        let written = context.eventLoop.makePromise(of: Void.self)
        written.futureResult.assumeIsolated().whenComplete { _ in self.unfinishedWrites -= 1 }
        context.writeAndFlush(wrapOutboundOut(bytes), promise: written)
    }

    /// Sound: `send` reads only the buffer's readable bytes.
    private static func sendWithoutWaiting(_ bytes: ByteBuffer, to descriptor: CInt) -> Int {
        unsafe bytes.withUnsafeReadableBytes {
            unsafe send(descriptor, $0.baseAddress, $0.count, Int32(MSG_DONTWAIT | MSG_NOSIGNAL))
        }
    }
}
