import NIOConcurrencyHelpers
import NIOCore

/// Limits the number of open connections of a small server. At the limit, a new connection closes the oldest.
package final class BoundedChannels: Sendable {
    private let limit: Int
    private let open = NIOLockedValueBox(CircularBuffer<any Channel>())

    package init(limit: Int) { self.limit = limit }

    package func add(_ channel: any Channel) {
        let oldest = open.withLockedValue { open in
            open.append(channel)
            return open.count > limit ? open.popFirst() : nil
        }
        oldest?.close(promise: nil)
        channel.closeFuture.whenComplete { [open] _ in
            open.withLockedValue { open in open.removeAll { $0 === channel } }
        }
    }
}
