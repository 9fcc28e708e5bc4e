import Consensus

/// A service whose pending state another service adds to. Both propose in one turn, so their changes share a Paxos value.
package protocol WriteableService: AnyObject {
    var name: String { get }
    var isWriteable: Bool { get }

    func whenWriteable(_ action: @escaping Waiters.Action)
    func proposeNow()
}

extension WriteableService {
    /// Makes the current request wait until this service is writeable.
    func mustBeWriteable() throws(Retry) { if !isWriteable { throw .whenWriteable(self) } }
}
