import NIOCore

/// Judges the peer of a full socket by its progress. The size of a backlog alone closes no session.
extension ConnectionHandler {
    private struct Progress {
        /// The bytes that the kernel has taken since the socket was opened.
        let drained: Int
        let backlog: Int
    }

    private var progress: Progress {
        let buffered = (try? context?.channel.syncOptions?.getOption(.bufferedWritableBytes)) ?? 0
        return Progress(drained: writtenBytes - buffered, backlog: connection.waitingBytes + buffered)
    }

    /// Checks the peer once per ``MessengerConfiguration/slowPeerTimeout``, for as long as its socket is full.
    func watchBacklog() {
        guard !isLossless, !isBacklogWatched, let context else { return }
        isBacklogWatched = true
        _ = context.eventLoop.assumeIsolated().scheduleTask(in: messenger.configuration.slowPeerTimeout) {
            [link, progress] in link.handler?.checkBacklog(since: progress)
        }
    }

    private func checkBacklog(since before: Progress) {
        isBacklogWatched = false
        guard !isDetached, context?.channel.isWritable == false else { return }
        let now = progress
        // A peer that reads more slowly than its updates arrive would take memory without bound.
        let mustCatchUp =
            now.backlog >= messenger.configuration.maximumQueuedBytes || messenger.outgoing.isExceededByCopies
        let mustRead = messenger.outgoing.isExceeded || messenger.mapSends.isFull
        guard mustCatchUp && now.backlog >= before.backlog || mustRead && now.drained == before.drained else {
            return watchBacklog()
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
        messenger.mapSends.add(Transport(self, on: context.channel), size: size)
    }

    func sendMaps(in slot: MapSendQueue.Slot) {
        awaitsMapSlot = false
        flush(slot: slot)
    }
}
