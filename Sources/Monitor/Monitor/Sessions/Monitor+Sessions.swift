import CephAuth
import CephEncoding
import CephMessages
import CephTypes
import NIOCore

/// Requests that the monitor handles itself: the monmap, map versions and subscriptions.
extension Monitor {
    /// `MMonGetMap`: sends the monmap (`send_latest_monmap`).
    func sendMonMap(to session: Session) {
        push(MMonMap(monMap: encoded(monmap, features: session.features)), to: session)
    }

    /// Called when a client has authenticated through messages. Sends the monmap if the client's is outdated,
    /// because starting clients wait for it.
    func sessionAuthenticated(_ session: Session, withMonMap epoch: UInt32) {
        environment.proved(session.connection)
        service(AuthService.self).noteKey(of: session)
        noteArrival(of: session)
        if epoch < monmap.epoch { sendMonMap(to: session) }
        environment.log(10, .mon, "session \(session.name) authenticated as \(session.authName)")
    }

    /// Handles `MMonSubscribe` (`handle_subscribe`).
    func subscribe(_ message: MMonSubscribe, _ request: Request) {
        let session = request.session
        if !message.hostname.isEmpty { session.remoteHost = message.hostname }
        environment.log(10, .mon, "\(session.name) subscribes: \(message)")
        for (name, item) in message.what where mayTell(session, of: name) {
            // A session subscribes to one log level at a time, and the last request wins.
            if ClogType(subscription: name) != nil {
                session.subscriptions = session.subscriptions.filter { ClogType(subscription: $0.key) == nil }
            }
            guard session.subscriptions.count < Self.mostSubscriptions || session.subscriptions[name] != nil
            else { break }
            session.subscribe(to: name, Subscription(next: item.start, isOneTime: item.isOneTime))
            // An OSD may have been sent a later epoch because a client named it, and now asks for the epochs
            // between.
            if name == "osdmap", UInt64(session.osdEpoch) > item.start { session.osdEpoch = 0 }
        }
        // Older clients expect to renew their subscriptions.
        if !session.features.contains(.subscribe2) {
            let seconds = UInt32(clamping: tunables.subscribeInterval.components.seconds)
            reply(to: request, MMonSubscribeAck(interval: seconds, fsid: monmap.fsid))
        }
        atEndOfTurn(.publish) { [self] in
            for service in services where service.lastCommitted > 0 {
                service.checkSubscriptions(of: session)
            }
        }
    }

    /// The limit on subscriptions per session. There are about a dozen names; only `kv:` and `mdsmap.` take a
    /// suffix.
    private static let mostSubscriptions = 256

    /// Whether a session may receive updates for the named subscription.
    func mayTell(_ session: Session, of name: String) -> Bool {
        guard name != "monmap", name != "config" else { return true }
        guard name.utf8.count <= 1024, session.isCapable("mon", .read) else { return false }
        switch name {
        case "osdmap": return session.isCapable("osd", .read)
        case "osd_pg_creates": return session.isCapable("osd", .write)
        case "mgrmap", "mgrdigest", "servicemap", NVMeofService.subscription: return true
        case _ where name.hasPrefix("mdsmap") || name.hasPrefix("fsmap"):
            return session.isCapable("mds", .read)
        case _ where name.hasPrefix("kv:"): return session.isCapable("config-key", .read)
        default: return ClogType(subscription: name) != nil
        }
    }

    /// `MMonGetVersion`: answers with a map's newest version (`handle_get_version`).
    func answerVersion(_ message: MMonGetVersion, _ request: Request) {
        let service: any PaxosService
        switch message.what {
        case "mdsmap", "fsmap": service = self.service(MDSMapService.self)
        case "osdmap": service = self.service(OSDMapService.self)
        case "monmap": service = self.service(MonMapService.self)
        default: return environment.log(0, .mon, "invalid map type \(message.what)")
        }
        pass(
            request, to: service,
            read: {
                var answer = MMonGetVersionReply()
                answer.handle = message.handle
                answer.version = service.lastCommitted
                answer.oldestVersion = service.firstCommitted
                reply(to: request, answer)
                return .answered
            })
    }
}
