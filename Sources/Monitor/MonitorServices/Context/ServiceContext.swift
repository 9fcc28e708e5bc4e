import CephCluster
import CephCommands
import CephEncoding
import CephMessages
import CephPlacement
import Consensus
import MonitorStore
import NIOCore

/// Everything that a service can reach besides its own state. The monitor implements it.
package protocol ServiceContext: QuorumView, ClientAccess, MonitorHooks {
    /// The store, the clock and the log.
    var environment: any Environment { get }
    var options: MonitorOptions { get }
    var tunables: MonitorTunables { get }
    var services: [any PaxosService] { get }
    func service(ofKind kind: ObjectIdentifier) -> (any PaxosService)?
    func clusterLog(_ priority: ClogType, channel: String, canWait: Bool, _ text: String)
    /// Shuts the monitor down after an error that may leave memory and store inconsistent.
    func fail(_ reason: String)

    // MARK: Proposing

    var paxos: Paxos { get }
    var prefixesWithCounters: Set<String> { get }
    func proposeDueServices()
    func sendToLeader(_ message: any CephMessage)

    // MARK: Turns

    func turn(_ body: () -> Void)
    func atEndOfTurn(_ phase: TurnPhase, _ action: @escaping () -> Void)
    func runOrPostpone(_ action: @escaping () -> Void)
    func beginPart(_ part: TurnProfile.Part)
}

extension ServiceContext {
    /// Returns the service of the given type. There is one instance of each type.
    package func service<S: PaxosService>(_ type: S.Type = S.self) -> S {
        guard let found: ServiceState = service(ofKind: ObjectIdentifier(type)) else {
            preconditionFailure("ServiceSet creates one \(type)")
        }
        return unsafeDowncast(found, to: type)
    }

    package var osdMap: OSDMap { service(OSDMapService.self).map }
    package var fsMap: FSMap { service(MDSMapService.self).map }
    package var mgrMap: MgrMap { service(MgrService.self).map }
    package var inventory: DaemonInventory { DaemonInventory(context: self) }

    /// The monmap's `min_mon_release`, but at least 16.2. All code that depends on a release reads it here.
    package var release: CephRelease { monmap.level }

    /// Encodes a record for this cluster's release.
    /// - Parameter features: the feature bits that the record's readers support.
    package func encoded(_ record: some CephEncodable, features: CephFeatures = .all) -> ByteBuffer {
        var encoder = CephEncoder(features: features, level: release, capacity: 256)
        encoder.encode(record)
        return encoder.buffer
    }

    /// The PG statistics digest: from the PG map if the monitors keep one, otherwise from the manager.
    package var digest: PGMapDigest {
        service(PGMapService.self).digest ?? service(MgrStatService.self).digest
    }

    /// Runs `action` as a turn of its own, once `delay` has passed.
    package func schedule(after delay: Duration, _ action: @escaping () -> Void) -> TimerID {
        environment.schedule(after: delay) { [self] in turn(action) }
    }

    /// Sends the monmap (`send_latest_monmap`).
    package func sendMonMap(to session: Session) {
        push(MMonMap(monMap: encoded(monmap, features: session.features)), to: session)
    }

    /// Sends a session a message that is not a reply, such as a map update.
    func push(_ body: any CephMessage, to session: Session) {
        environment.send(
            MessageEnvelope(body, source: EntityName(.mon, Int64(rank))), on: session.connection)
    }

    func clusterLog(_ priority: ClogType, channel: String = LogChannel.cluster, _ text: String) {
        clusterLog(priority, channel: channel, canWait: false, text)
    }
}
