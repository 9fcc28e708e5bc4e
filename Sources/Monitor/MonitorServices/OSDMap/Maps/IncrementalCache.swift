import DequeModule
import NIOCore

/// Recently sent incrementals, so that all queued messages share one copy of each.
struct IncrementalCache {
    /// The memory of an entry besides its bytes, roughly. Most incrementals are no larger.
    private static let overhead = 256

    private let capacity: Int

    private var values: [UInt32: ByteBuffer] = [:]
    /// The cached epochs, in the order in which they were added.
    private var order = Deque<UInt32>()
    private var bytes = 0

    init(capacity: Int) { self.capacity = capacity }

    subscript(epoch: UInt32) -> ByteBuffer? { values[epoch] }

    /// Adds an epoch that is not cached, and drops the oldest entries while space is short or the store has trimmed them.
    mutating func insert(_ value: ByteBuffer, at epoch: UInt32, firstStored: UInt64) {
        let size = value.readableBytes + Self.overhead
        while let oldest = order.first, bytes + size > capacity || oldest < firstStored {
            bytes -= (values.removeValue(forKey: order.removeFirst())?.readableBytes ?? 0) + Self.overhead
        }
        values[epoch] = value
        order.append(epoch)
        bytes += size
    }
}
