import ConsensusTypes

/// The peers that are connected to this monitor, read-only.
package protocol SessionsView {
    /// All sessions, oldest first.
    var inOrder: [Session] { get }
    /// The sum of the feature maps of all quorum members, as last reported to the leader.
    var combinedFeatureMap: FeatureMap { get }
    /// Whether this monitor has been out of the quorum for so long that clients are better served elsewhere.
    var isOutForTooLong: Bool { get }
    /// The size of the messages that wait to be sent.
    var unsentBytes: Int { get }

    subscript(connection: ConnectionID) -> Session? { get }
    /// The time since the last keepalive from a connection's peer; nil if unknown.
    func silence(of connection: ConnectionID) -> Duration?
}
