import CephEncoding
import NIOCore

/// Judges the peer of a full socket by its progress. The size of a backlog alone closes no session.
extension ConnectionHandler {
    private struct Progress {
        /// The bytes that the kernel has taken since the socket was opened.
        let drained: Int
        let backlog: Int
        /// The large maps that have been sent to any peer.
        let mapsOfAll: Int
    }

    private var progress: Progress {
        let buffered = (try? context?.channel.syncOptions?.getOption(.bufferedWritableBytes)) ?? 0
        return Progress(
            drained: writtenBytes - buffered, backlog: connection.waitingBytes + buffered,
            mapsOfAll: messenger.mapSends.sentCount)
    }

    /// Checks the peer once per ``MessengerConfiguration/slowPeerTimeout``, for as long as its socket is full.
    /// - Parameter stalls: the number of checks in a row at which the peer had read nothing.
    func watchBacklog(stalls: Int = 0) {
        guard !isLossless, !isBacklogWatched, let context else { return }
        isBacklogWatched = true
        _ = context.eventLoop.assumeIsolated().scheduleTask(in: messenger.configuration.slowPeerTimeout) {
            [link, progress] in link.handler?.checkBacklog(since: progress, stalls: stalls)
        }
    }

    private func checkBacklog(since before: Progress, stalls earlier: Int) {
        isBacklogWatched = false
        guard !isDetached, context?.channel.isWritable == false else { return }
        let now = progress
        // A peer that reads more slowly than its updates arrive would take memory without bound.
        let mustCatchUp =
            now.backlog >= messenger.configuration.maximumQueuedBytes || messenger.outgoing.isExceededByCopies
        let stalls = now.drained == before.drained ? earlier + 1 : 0
        let blocksOthers = stalls > 0 && messenger.mapSends.isFull && now.mapsOfAll == before.mapsOfAll
        // Queues share their maps, so a busy OSD gets as long as it would itself wait for a silent monitor: 30 s by default.
        let isGone = stalls >= 6 && messenger.outgoing.isExceeded
        guard mustCatchUp && now.backlog >= before.backlog || blocksOthers || isGone else {
            return watchBacklog(stalls: stalls)
        }
        messenger.log(
            0,
            "closing \(connection): the peer is not reading; \(now.backlog) bytes are queued, and it has read "
                + "\(now.drained - before.drained) since the last check")
        messenger.close(connection, notifying: .lossy)
    }

    /// Waits for the permission to send a large osdmap message.
    func requestMapSlot(size: Int, _ context: ChannelHandlerContext) {
        guard !awaitsMapSlot else { return }
        awaitsMapSlot = true
        messenger.mapSends.add(
            Transport(self, on: context.channel), size: size, isOSD: connection.peerType == .osd)
    }

    func sendMaps(in slot: MapSendQueue.Slot) {
        awaitsMapSlot = false
        flush(slot: slot)
    }
}
