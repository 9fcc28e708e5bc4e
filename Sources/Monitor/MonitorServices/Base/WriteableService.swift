import ConsensusTypes

/// A service whose pending state another service adds to.
package protocol WriteableService: AnyObject {
    var name: String { get }
    var isWriteable: Bool { get }

    func whenWriteable(_ action: @escaping Waiters.Action)
    /// Proposes at the end of this turn, as one of the services that commit together or not at all.
    func proposeJointly()
}

extension WriteableService {
    /// Makes the current request wait until this service is writeable.
    func mustBeWriteable() throws(Retry) { if !isWriteable { throw .whenWriteable(self) } }

    /// Puts the pending states of two writeable services into one Paxos value. If either is discarded, both are.
    func proposeTogether(with other: any WriteableService) {
        other.proposeJointly()
        proposeJointly()
    }
}
