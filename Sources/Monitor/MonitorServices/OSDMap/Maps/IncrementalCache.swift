import DequeModule
import NIOCore

/// Recently sent incrementals, so that all queued messages share one copy of each.
struct IncrementalCache {
    private let capacity: Int

    private var values: [UInt32: ByteBuffer] = [:]
    /// The cached epochs, in the order in which they were added.
    private var order = Deque<UInt32>()
    private var bytes = 0

    init(capacity: Int) { self.capacity = capacity }

    subscript(epoch: UInt32) -> ByteBuffer? { values[epoch] }

    /// Adds an epoch that is not cached.
    mutating func insert(_ value: ByteBuffer, at epoch: UInt32) {
        while bytes + value.readableBytes > capacity, let oldest = order.popFirst() {
            bytes -= values.removeValue(forKey: oldest)?.readableBytes ?? 0
        }
        values[epoch] = value
        order.append(epoch)
        bytes += value.readableBytes
    }
}
