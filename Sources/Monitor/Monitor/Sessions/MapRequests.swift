import CephAuth
import CephCluster
import CephEncoding
import CephMessages
import ConsensusTypes
import MonitorServices
import NIOCore

/// Handles subscriptions and requests for map versions, which belong to no single service.
struct MapRequests: MonitorComponent {
    let monitor: Monitor

    /// Handles `MMonSubscribe` (`handle_subscribe`).
    func subscribe(_ message: MMonSubscribe, _ request: Request) {
        let session = request.session
        if !message.hostname.isEmpty { session.remoteHost = message.hostname }
        environment.log(10, .mon, "\(session.name) subscribes: \(message)")
        var hasLastingSubscription = false
        for (name, item) in message.what where session.maySubscribe(to: name, in: monitor) {
            // A session subscribes to one log level at a time, and the last request wins.
            if ClogType(subscription: name) != nil {
                session.subscriptions = session.subscriptions.filter { ClogType(subscription: $0.key) == nil }
            }
            guard session.subscriptions.count < Self.subscriptionLimit || session.subscriptions[name] != nil
            else { break }
            session.subscribe(to: name, Subscription(next: item.start, isOneTime: item.isOneTime))
            if !item.isOneTime { hasLastingSubscription = true }
            // An OSD may have been sent a later epoch because a client named it, and now asks for the epochs
            // between.
            if name == "osdmap", UInt64(session.osdEpoch) > item.start { session.osdEpoch = 0 }
        }
        // Clients without `MON_STATEFUL_SUB`, which shares its bit with Jewel, expect to renew their subscriptions.
        let needsAcknowledgement = hasLastingSubscription && !session.features.contains(.serverJewel)
        monitor.atEndOfTurn(.publish) {
            for service in monitor.services.all where service.lastCommitted > 0 {
                service.checkSubscriptions(of: session)
            }
            guard needsAcknowledgement else { return }
            let seconds = UInt32(clamping: monitor.tunables.subscribeInterval.components.seconds)
            monitor.reply(to: request, MMonSubscribeAck(interval: seconds, fsid: monmap.fsid))
        }
    }

    /// The limit on subscriptions per session. There are about a dozen names; only `kv:` and `mdsmap.` take a
    /// suffix.
    private static let subscriptionLimit = 256

    /// Replies to `MMonGetVersion` with a map's newest version (`handle_get_version`).
    func replyWithVersion(_ message: MMonGetVersion, _ request: Request) {
        let service: any PaxosService
        switch message.what {
        case "mdsmap", "fsmap": service = monitor.services.fileSystems
        case "osdmap": service = monitor.services.osdMaps
        case "monmap": service = monitor.services.monMaps
        default: return environment.log(0, .mon, "invalid map type \(message.what)")
        }
        monitor.gate.pass(
            request, to: service,
            read: {
                var answer = MMonGetVersionReply()
                answer.handle = message.handle
                answer.version = service.lastCommitted
                answer.oldestVersion = service.firstCommitted
                monitor.reply(to: request, answer)
                return .replied
            })
    }
}

extension Session {
    /// Whether this session may receive updates for the named subscription.
    func maySubscribe(to name: String, in cluster: some MonitorSettings) -> Bool {
        guard name != "monmap", name != "config" else { return true }
        // Since 19.2.6, a subscription that has a capability of its own does not need `mon r` as well.
        let mayReadMon = isCapable("mon", .read)
        guard name.cephByteCount <= 1024, mayReadMon || cluster.has(.subscriptionCaps) else { return false }
        switch name {
        case "osdmap": return isCapable("osd", .read)
        case "osd_pg_creates": return isCapable("osd", .write)
        case "mgrmap", "mgrdigest", "servicemap", NVMeofService.subscription: return mayReadMon
        case _ where name.hasPrefix("mdsmap") || name.hasPrefix("fsmap"):
            return isCapable("mds", .read)
        case _ where name.hasPrefix("kv:"): return isCapable("config-key", .read)
        default: return mayReadMon && ClogType(subscription: name) != nil
        }
    }
}
