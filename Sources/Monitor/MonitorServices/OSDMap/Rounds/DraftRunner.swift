import CephCommands
import CephEncoding
import CephPlacement

/// The only way to change the next map, for commands, messages of daemons, ticks and other services.
///
/// A change reads the next map and writes to an empty draft. If the change succeeds and passes ``DraftCheck``, the draft joins the
/// pending changes. Otherwise it leaves no trace. If one epoch cannot hold both, the change runs again in the next round.
final class DraftRunner: OSDMapComponent {
    unowned let service: OSDMapService
    var draft = OSDMapDraft()
    /// The work outside the map that belongs to the draft; nil while no change runs.
    private var effects: [() throws -> Void]?

    init(service: OSDMapService) { self.service = service }

    /// Runs the handler of a request.
    func run(_ handler: () throws -> RequestOutcome) throws -> RequestOutcome {
        defer { close() }
        let result = attempt(handler)
        if let reply = result.immediateReply {
            guard holdsWithoutPendingChanges(reply, handler) else { throw nextRound() }
        } else if result.keepsDraft {
            try keep(mayWait: true)
        }
        return try result.get()
    }

    /// Makes a change that is no request of this service. Inside a handler, the handler's own draft must still be empty.
    /// - Parameter mayWait: false if the change consists of calls of ``add(_:then:)``.
    func apply<Value>(mayWait: Bool = true, _ change: () throws -> Value) throws -> Value {
        let outer = effects
        defer {
            close()
            effects = outer
        }
        let value = try attempt(change).get()
        try keep(mayWait: mayWait)
        return value
    }

    /// Adds a change that any epoch can hold: to the open draft if there is one, and otherwise to the pending changes.
    func add(_ edit: (inout OSDMapDraft) -> Void, then effect: @escaping () -> Void = {}) {
        edit(&draft)
        guard effects == nil else { return ifKept(effect) }
        if !draft.isEmpty { service.add(&draft) }
        close()
        effect()
    }

    /// Runs a change outside the map, such as the removal of an OSD's keys, only if the draft is kept.
    func ifKept(_ effect: @escaping () throws -> Void) { effects?.append(effect) }

    /// Proposes the pending changes at the usual pace, and makes the current request wait for the round after them.
    func nextRound() -> Retry {
        service.proposeWhenDue()
        // These waiters are woken in order and before later arrivals, so none of them starves.
        return .whenReadable(service, service.lastCommitted + 1)
    }

    private func attempt<Value>(_ change: () throws -> Value) -> Result<Value, any Error> {
        close()
        effects = []
        let result = Result(catching: change)
        guard result.keepsDraft else { return result }
        return Result {
            try service.check(&draft)
            return try result.get()
        }
    }

    private func keep(mayWait: Bool) throws {
        if mayWait, !draft.isEmpty, !service.admits(&draft) { throw nextRound() }
        for effect in effects ?? [] { try effect() }
        if !draft.isEmpty { service.add(&draft) }
    }

    private func close() {
        if !draft.isEmpty { draft = OSDMapDraft() }
        effects = nil
    }

    /// The pending changes may never be committed. A reply that does not depend on them is sent at once, as by ceph-mon.
    private func holdsWithoutPendingChanges(_ reply: CommandReply, _ handler: () throws -> RequestOutcome)
        -> Bool
    {
        pending.isEmpty || service.withoutPendingChanges { attempt(handler).immediateReply } == reply
    }
}

extension Result<RequestOutcome, any Error> {
    /// The reply, if the handler has refused the request or has found nothing to commit.
    fileprivate var immediateReply: CommandReply? {
        switch self {
        case .success(.reply(let reply)): reply
        case .failure(let error as CommandError): CommandReply(error)
        default: nil
        }
    }
}

extension Result where Failure == any Error {
    /// A handler that waits for a commit may have added something that it needs, such as a default profile.
    fileprivate var keepsDraft: Bool {
        switch self {
        case .success, .failure(Retry.whenCommitted): true
        case .failure: false
        }
    }
}
