/// A failure of a recovery step. The description gives the cause and the operator's next step.
package struct RecoveryError: Error, CustomStringConvertible {
    package enum Kind: Sendable {
        /// The step is unsafe, or there is nothing to do it with.
        case refused
        /// The operator must pass other arguments.
        case usage
        /// An input file cannot be decoded.
        case corrupt
        /// Nothing was found to recover from.
        case noInput
        /// A host, a daemon or one of Ceph's programs failed.
        case unavailable
        case inputOutput
        /// A monitor or an OSD is still running.
        case inUse
    }

    package let kind: Kind
    package let description: String

    init(_ kind: Kind, _ description: String) { (self.kind, self.description) = (kind, description) }
}

/// This host has monitors of several cephadm clusters, and only the operator can choose among them.
package struct UnchosenCluster: Error {
    package let dataDirectories: [String]
}
