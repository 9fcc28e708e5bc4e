import CephCluster
import CephEncoding
import CephPlacement
import Consensus
import ConsensusTypes
import Monitor
import MonitorServices
import NIOCore
import StatusPage

/// The status page's data of a running monitor.
final class LivePage {
    private let monitor: Monitor
    private var history = CommitHistory()
    private var osds: OSDPicture?
    private var events: EventPicture?
    private var absences: [String: PeerReachability] = [:]
    private var lastQuorum: Double?
    private var lastProbe: NIODeadline?
    private var made: (time: NIODeadline, data: [UInt8])?

    /// Must be called on the loop. From then on the page periodically samples commit latency and quorum
    /// membership.
    init(of monitor: Monitor, on loop: any EventLoop) {
        self.monitor = monitor
        let bound = NIOLoopBound(Weak(self), eventLoop: loop)
        let interval = TimeAmount(CommitHistory.interval)
        loop.scheduleRepeatedTask(initialDelay: interval, delay: interval) { task in
            guard let page = bound.value.object else { return task.cancel() }
            page.sample()
        }
    }

    private func sample() {
        let now = monitor.environment.now.inSeconds
        history.sample(monitor.paxos.counters.commitLatency.total, at: now)
        if monitor.isInQuorum { lastQuorum = now }
    }

    /// The page's JSON, cached for a second because the endpoint is unauthenticated and has no rate limit.
    var data: [UInt8] {
        let now = NIODeadline.now()
        if let made, now - made.time < .seconds(1) { return made.data }
        probeAbsentMonitors(now)
        let map = monitor.services.osdMaps.committed
        if osds?.epoch != map.epoch { osds = OSDPicture(map) }
        let log = monitor.services.log
        if events?.version != log.lastCommitted { events = EventPicture(log, after: events) }
        var picture = ClusterOverview(of: monitor, osds: osds, events: events)
        picture.absences = absences
        picture.lastQuorum = monitor.isInQuorum ? nil : lastQuorum
        picture.commits = history.samples
        picture.storeBytes = monitor.environment.dataStatistics().storeStats.bytesTotal
        let data = picture.json
        made = (now, data)
        return data
    }

    /// Probes the monitors that are out of the quorum. The results appear in the next refresh of the page.
    private func probeAbsentMonitors(_ now: NIODeadline) {
        if let lastProbe, now - lastProbe < .seconds(2) { return }
        lastProbe = now
        let members = Set(monitor.isInQuorum ? monitor.quorumNames : [monitor.name])
        absences = absences.filter { !members.contains($0.key) }
        for (name, info) in monitor.monmap.monitors where !members.contains(name) {
            monitor.environment.probe(info.publicAddresses) { [weak self] in
                self?.absences[name] = $0
            }
        }
    }
}

/// A weak reference that closures can capture as a value.
private struct Weak<Object: AnyObject> {
    weak var object: Object?
    init(_ object: Object) { self.object = object }
}
