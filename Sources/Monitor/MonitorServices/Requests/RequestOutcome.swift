import CephCommands

/// The next step for a request, as decided by its handler. A handler rejects a request by throwing a
/// ``CommandError``.
package enum RequestOutcome {
    /// The request is finished: it has had its reply, or needs none.
    case replied
    /// The handler has kept the request and will reply later.
    case later
    /// Reply to a command now.
    case reply(CommandReply)
    /// The handler changed the service's pending state: propose it, and reply to the command after the
    /// commit. With `now`, the proposal does not wait for further changes (`force_immediate_propose`).
    case propose(CommandReply, now: Bool = false)
    /// Like `propose`, for a message that is not a command; `then` replies after the commit.
    case changed(now: Bool = false, then: (() throws -> Void)? = nil)
    /// Forward the request to the leader.
    case forward
    case retry(Retry)
}

/// The event after which a request is retried from the start. A handler may also throw it.
package enum Retry: Error {
    /// Propose the pending changes of the request's service, and retry once they are committed.
    case whenCommitted
    /// Retry once the named service is readable at this version or a later one.
    case whenReadable(service: String, version: UInt64)
    case whenWriteable(service: String)
    case whenInQuorum

    package static func whenReadable(_ service: any PaxosService, _ version: UInt64 = 0) -> Retry {
        .whenReadable(service: service.name, version: version)
    }

    package static func whenWriteable(_ service: any WriteableService) -> Retry {
        .whenWriteable(service: service.name)
    }
}
