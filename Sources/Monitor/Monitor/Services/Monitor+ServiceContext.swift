import CephCluster
import CephEncoding
import CephMessages
import Consensus
import MonitorServices

/// The parts of the services' context that only pass a call to a component.
extension Monitor: ServiceContext {
    package var prefixesWithCounters: Set<String> { member.prefixesWithCounters }
    package var automaticFeatures: MonFeatures { member.quorumState.terms.automaticFeatures }
    package var hasNewerDaemons: Bool { commands.extras.hasNewerDaemons }

    package func service(ofKind kind: ObjectIdentifier) -> (any PaxosService)? {
        serviceSet.service(ofKind: kind)
    }
    package func sendToLeader(_ message: any CephMessage) { member.send(message, toRank: leader) }
    package func runOrPostpone(_ action: @escaping () -> Void) { turns.runOrPostpone(action) }
    package func beginPart(_ part: TurnProfile.Part) { turns.begin(part) }
    package func adopt(_ monmap: MonMap) { if member.adopt(monmap) { serviceSet.requestBootstrap() } }
    package func markJoined() { if !hasEverJoined { member.markJoined() } }
    package func hasFault(_ fault: InjectedFault) -> Bool { member.hasFault(fault) }
    package func mgrMapChanged() { manager.mapChanged() }

    package func resubmit(_ message: MessageEnvelope, on connection: ConnectionID) {
        receive(message, on: connection)
    }

    package func leaveMapsToPeon(for request: Request, from epoch: UInt32) -> Bool {
        forwarder.leaveMapsToPeon(for: request, from: epoch)
    }

    package func separatedPairs(without down: Set<Int32>) -> [(Int32, Int32)] {
        member.elector.tracker.separatedPairs(without: down)
    }

    package func applyCentralOptions(_ values: CephMap<String, String>) -> Set<String> {
        let changed = options.setMonValues(values)
        if !changed.isEmpty { readTunables() }
        return changed
    }
}
