import NIOCore

extension ByteBuffer {
    /// The timestamp for a keepalive reply: the received timestamp (seconds and nanoseconds) minus one second.
    ///
    /// Ceph's clients read their clock, send a keepalive, and subtract the acknowledged time from that reading. If the
    /// thread is delayed in between, the reply can carry a later time. The unsigned difference then counts as 136 years
    /// of silence, and the client drops its monitor. The timeout is 30 s, so one extra second is harmless.
    func answeringKeepalive() -> ByteBuffer {
        guard let seconds = getInteger(at: readerIndex, endianness: .little, as: UInt32.self), seconds > 0
        else {
            return self
        }
        var answer = self
        answer.setInteger(seconds - 1, at: readerIndex, endianness: .little)
        return answer
    }
}
