import ClusterArchive
import MonitorStore
import NIOCore
import NIOPosix
import ToolAdvice
import WebPort

/// Serves the timeline page of an archive without a follower.
package final class ArchiveSite: Sendable {
    private let group = MultiThreadedEventLoopGroup(numberOfThreads: 3)
    private let pages: ArchivePages

    /// - Parameter log: prints a message for the operator.
    package init(_ location: ArchiveLocation, log: @escaping @Sendable (String) -> Void) throws {
        guard try location.open().firstTime != nil else {
            throw StoreError(
                .notAStore,
                "\(location.path) has no full copy yet; '\(ToolCommand.follow)' makes the first one")
        }
        pages = ArchivePages(location, live: nil, rendering: group.next(), reading: group.next(), log: log)
    }

    package func open(_ address: WebAddress, isPublic: Bool) -> EventLoopFuture<WebServer> {
        let audience = WebAudience(at: address, isPublic: isPublic)
        let loop = group.next()
        return WebServer.open(address, on: loop, timeout: ArchivePages.timeout) { [pages] request in
            guard audience.includes(request) else {
                return loop.makeSucceededFuture(.localHostOnly)
            }
            return pages.respond(to: request)
        }
    }
}
