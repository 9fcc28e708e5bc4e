import CephEncoding
import CephMessages
import CephTypes
import MonitorStore
import NIOCore

extension Monitor: ConsensusHost {
    func send(_ body: any CephMessage, toRank rank: Int) { send(body, toRank: rank, tid: 0) }
    func noteMarks(in value: StoreTransaction) { forwarder.noteMarks(in: value) }

    /// Leaves the current state and starts probing again, once no Paxos write is in progress.
    public func bootstrap() { prober.bootstrap() }
}

extension Monitor: PaxosHost {
    var isLeavingQuorum: Bool { prober.isBootstrapDue || elections.isElectionDue }
    var hasSlowPeers: Bool { !slowPeers.away.isEmpty }
    var prefixesWithCounters: Set<String> { serviceSet.prefixesWithCounters }
    var encodedFeatureMap: ByteBuffer { encoded(sessionTable.featureMap) }

    func didCommit(_ changes: CommittedChanges) -> RefreshResult {
        let result = serviceSet.refresh(changes)
        if result != .failed { scrub.versionCommitted() }
        return result
    }

    func electWithout(_ silent: [Int]) { failureDetector.electWithout(silent) }
}

extension Monitor: ElectorHost {
    var ownMetadata: DaemonMetadata { MonitorMetadataStore(monitor: self).own }
    var suspectedRanks: Set<Int> { failureDetector.suspects.union(abstainingRanks) }
    var abstainingRanks: Set<Int> { slowPeers.away }

    func startElection() { elections.start() }
    func joinElection() { elections.join() }
    func electionEnded(_ outcome: ElectionOutcome) { elections.finish(outcome) }

    func bootstrap(with map: MonMap) {
        guard map.fsid == monmap.fsid else { return }
        replaceMap(map)
        bootstrap()
    }
}

extension Monitor: StoreSyncHost {
    var servicePrefixes: [String] { services.map(\.name) }

    func send(_ body: any CephMessage, to addresses: EntityAddressVector) {
        send(body, to: addresses, tid: 0)
    }

    func syncStarted(isFull: Bool) {
        prober.cancelTimer()
        state = .synchronizing
        if isFull { forwarder.fullSyncStarted() }
    }

    func syncFinished() { if rebuild == nil { bootstrap() } else { exit(for: .rebuilt) } }
}
