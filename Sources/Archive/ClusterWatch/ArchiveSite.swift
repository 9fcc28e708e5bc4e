import ClusterArchive
import MonitorStore
import NIOCore
import NIOPosix
import WebPort

/// Shows an archive that nobody writes, on a page with a line of time.
package final class ArchiveSite: Sendable {
    private let group = MultiThreadedEventLoopGroup(numberOfThreads: 3)
    private let pages: ArchivePages

    /// - Parameter say: writes a line for the operator.
    package init(_ place: ArchivePlace, say: @escaping @Sendable (String) -> Void) throws {
        guard try place.open().firstTime != nil else {
            throw StoreError(
                .notAStore, "\(place.path) has no copy of a cluster yet: 'monctl follow' makes the first one")
        }
        pages = ArchivePages(place, live: nil, drawing: group.next(), reading: group.next(), say: say)
    }

    package func open(_ address: WebAddress, isPublic: Bool) -> EventLoopFuture<WebServer> {
        let audience = WebAudience(at: address, isPublic: isPublic)
        let loop = group.next()
        return WebServer.open(address, on: loop, longest: ArchivePages.longest) { [pages] question in
            guard audience.includes(question) else {
                return loop.makeSucceededFuture(.forThisHostAlone)
            }
            return pages.answer(question)
        }
    }
}
