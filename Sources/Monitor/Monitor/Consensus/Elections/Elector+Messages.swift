import CephEncoding
import CephMessages
import CephTypes

// Builds election messages, and holds them back until their epoch is durable.

extension Elector {
    func message(_ op: MMonElection.Op) -> MMonElection {
        var message = MMonElection(
            fsid: monitor.monmap.fsid, op: op, epoch: epoch, monMap: monitor.encodedMonMap,
            quorumFeatures: monitor.program.features.rawValue, monFeatures: monitor.program.monFeatures,
            monRelease: monitor.program.newest,
            strategy: strategy)
        if strategy == .connectivity {
            message.scoring = CephEncoder.encode(op == .propose ? stableTracker : tracker)
        }
        return message
    }

    func send(_ message: MMonElection, to peer: Int) {
        // A message of an even epoch need not wait: the odd epoch of its election is already on disk.
        guard message.epoch % 2 == 0 || durableEpoch >= message.epoch else {
            return outbox.append((message, peer))
        }
        monitor.send(message, toRank: peer)
    }

    func flush() {
        let waiting = outbox
        outbox = []
        for (message, peer) in waiting { send(message, to: peer) }
    }
}
