import CephCluster
import CephEncoding
import CephMessages
import CephPlacement
import Consensus
import ConsensusTypes
import MonitorServices
import NIOCore
import StoreModel

extension Monitor: ConsensusDelegate {
    package var ownMetadata: DaemonMetadata { MonitorMetadataStore(monitor: self).own }
    package var releaseLimit: ReleaseLimit { ReleaseChoice(monitor: self).limit }
    package var sites: [Set<Int>] { services.osdMaps.sites.ranks }
    package var osdMapCreated: UTime { osdMap.created }
    package var encodedFeatureMap: ByteBuffer { encoded(sessionTable.featureMap) }

    /// Records the request marks of a value, and returns the value's store changes without them.
    package func changes(in value: consuming StoreTransaction) -> StoreTransaction {
        forwarder.noteMarks(in: value)
        return RequestMark.removing(from: value)
    }

    package func didCommit(_ changes: CommittedChanges) -> RefreshResult {
        let result = serviceHost.refresh(changes)
        if result != .failed { forwarder.releaseReplies(upTo: paxos.lastCommitted) }
        return result
    }

    package func handle(_ event: ConsensusEvent) {
        switch event {
        case .stateChanged(let wasInQuorum): sessionTable.quorumChanged(wasInQuorum: wasInQuorum)
        case .monmapChanged(let old): mapChanged(from: old)
        case .quorumFormed(let metadata): activate(with: metadata)
        case .restarted(let hadQuorum):
            forwarder.quorumEnded()
            keyKeeper.quorumEnded()
            if hadQuorum { sessionTable.scheduleOutOfQuorumCheck() }
            for service in services.all { service.restart() }
        case .otherLeaderSeen: for service in services.all { service.forgetBeacons() }
        case .fullSyncStarted: forwarder.fullSyncStarted()
        case .storeSynced: reload()
        case .moving(let old, let new): formerAddressKeeper.keep(old, insteadOf: new)
        case .steppedAside: sessionTable.sendClientsAway()
        case .ownMessage(let body): receiveOwn(body)
        case .clusterLog(let priority, let text): clusterLog(priority, text)
        case .shutDown: stopWork()
        }
    }

    /// Starts the work of a leader or peon in its new quorum (`finish_election`).
    private func activate(with metadata: [Int: DaemonMetadata]) {
        forwarder.quorumFormed()
        if isLeader { MonitorMetadataStore(monitor: self).propose(metadata) }
        services.activate()
        gate.wakeQuorumWaiters(.ready)
        paxos.waitForActive { [self] reason in
            guard reason == .ready else { return }
            forwarder.resendRouted()
            turns.restoreOrderOfArrival()
            ReleaseChoice(monitor: self).shareDeclinedRelease()
            serviceHost.runMissedTick()
            keyKeeper.review()
        }
    }

    /// Handles a message that this monitor has addressed to its own rank.
    private func receiveOwn(_ body: any CephMessage) {
        let request = Request(
            MessageEnvelope(body, source: EntityName(.mon, Int64(rank))), session: ownSession,
            received: environment.monotonicTime, epoch: electionEpoch, localReply: { _ in })
        operations.begin(request)
        redispatch(request)
    }

    private var ownSession: Session {
        let session = Session(
            connection: ConnectionID(.max), name: EntityName(.mon, Int64(rank)),
            authName: AuthEntityName(.mon, name),
            addresses: monmap.monitors[name]?.publicAddresses ?? EntityAddressVector())
        session.caps = .allowAll
        session.isAuthenticated = true
        return session
    }
}
