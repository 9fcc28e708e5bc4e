import CephCluster
import CephCommon
import CephEncoding
import ConsensusTypes
import TestClusters

@testable import Consensus
@testable import MonitorServices

/// The views of a monitor that starts alone in its quorum, as plain values that a test may change.
final class SoleMember: MonitorSettings, QuorumView {
    private let environment: SteppedEnvironment
    let name = "a"
    var monmap: MonMap { didSet { options.release = monmap.encodingLevel } }
    var options: MonitorOptions { didSet { tunables = MonitorTunables(options) } }
    private(set) lazy var tunables = MonitorTunables(options)
    var state = MemberState.initializing
    let rank = 0
    let leader = 0
    var members: Set = [0]
    var epoch: UInt32 = 2
    let since: Duration
    var inOrder: [Session] = []
    var isOutForTooLong = false
    var leaderChecks = HealthCheckMap()
    var separated: [(Int32, Int32)] = []
    /// Overrides the terms of the monmap's release.
    private var chosenTerms: QuorumTerms?

    init(_ environment: SteppedEnvironment, options: MonitorOptions) throws {
        self.environment = environment
        self.options = options
        monmap = try MonMap.stored(in: environment.store)
        since = environment.monotonicTime
        self.options.release = monmap.encodingLevel
        self.options.identity.name = AuthEntityName(.mon, name)
    }

    var version: ProgramVersion { .typical(of: release) }
    var time: Duration { environment.monotonicTime - since }
    var agreedTime: UTime? { environment.now }
    var terms: QuorumTerms {
        get {
            chosenTerms
                ?? QuorumTerms(
                    features: .all(of: release), monFeatures: .supported(by: release), release: release,
                    newestRelease: .newest)
        }
        set { chosenTerms = newValue }
    }
}

extension SoleMember: SessionsView {
    var unsentBytes: Int { environment.unsentBytes }
    var combinedFeatureMap: FeatureMap {
        inOrder.reduce(into: FeatureMap()) { $0.add($1.name.type, $1.features) }
    }

    subscript(connection: ConnectionID) -> Session? { inOrder.last { $0.connection == connection } }
    func silence(of connection: ConnectionID) -> Duration? { environment.silence(of: connection) }
}

extension SoleMember: MonitorObservations {
    var memberChecks: HealthCheckMap { HealthCheckMap() }

    func fault(of name: String) -> QuorumFault? { nil }
    func separatedPairs(without down: Set<Int32>) -> [(Int32, Int32)] { separated }
    func rank(of session: Session) -> Int? { nil }
    func dumpStatus(to formatter: inout CephFormatter) {}
}
