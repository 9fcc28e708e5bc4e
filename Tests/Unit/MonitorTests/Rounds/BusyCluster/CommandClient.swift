import CephCluster
import CephEncoding
import CephMessages
import CephPlacement
import NIOCore

@testable import Monitor

/// Sends one command, and checks its reply against the monitors' state.
final class CommandClient {
    let command: TracedCommand
    private let link: MonitorLink
    private let quorum: SteppedQuorum
    /// The state of the quorum when the command was sent.
    private let start: (osdEpoch: UInt32, electionEpochs: [UInt32], wasComplete: Bool)
    private(set) var code: Int32?

    init(_ command: TracedCommand, nonce: Int, in quorum: SteppedQuorum) {
        self.command = command
        self.quorum = quorum
        link = MonitorLink(EntityName(.client, Int64(nonce)), nonce: nonce, in: quorum)
        start = (
            quorum.monitors.map(\.osdMap.epoch).max() ?? 0, quorum.monitors.map(\.electionEpoch),
            quorum.isolated == nil && quorum.monitors.allSatisfy(\.isInQuorum)
        )
        link.send(
            MMonCommand(
                fsid: link.monitor.monmap.fsid, command: [command.json],
                data: ByteBuffer(string: command.input)))
    }

    private var hadElection: Bool {
        !start.wasComplete || quorum.monitors.map(\.electionEpoch) != start.electionEpochs
    }

    /// Takes the reply if it has arrived.
    /// - Returns: the violation, if the command has waited for more than the epoch in progress and its own.
    func poll() -> String? {
        guard code == nil else { return nil }
        code = link.receive().compactMap { $0.body as? MMonCommandAck }.first?.result
        guard code == nil, command.joinsAnyEpoch, !hadElection, command.traces(link.monitor) == [false],
            link.monitor.osdMap.epoch >= start.osdEpoch + 3
        else { return nil }
        return "\(command.json) was sent at e\(start.osdEpoch), and is not in e\(link.monitor.osdMap.epoch)"
    }

    /// - Returns: the violation, if only some of the command's services have its change.
    func checkIsAtomic(on monitor: Monitor) -> String? {
        let traces = command.traces(monitor)
        return Set(traces).count > 1 ? "\(command.json) is committed in part: \(traces)" : nil
    }

    /// - Returns: the violation, if the reply or an acknowledged change is missing, or a refused change has left a trace.
    func checkReply(on monitor: Monitor) -> String? {
        guard let code else { return hadElection ? nil : "\(command.json) got no reply" }
        guard command.traces(monitor).contains(code != 0) else { return nil }
        return "\(command.json) got \(code), and has the traces \(command.traces(monitor))"
    }
}
