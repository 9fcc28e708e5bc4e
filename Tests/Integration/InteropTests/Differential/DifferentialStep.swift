import CephCluster
import CephMessages
import CephPlacement

/// One action that both monitors of a ``MonitorPair`` undergo.
enum DifferentialStep: CustomStringConvertible {
    case command(prefix: String, json: String)
    case message(OSDEvent, from: Int32)
    case mds(MDSEvent, name: String)
    case manager(ManagerEvent, name: String)
    case gateway(GatewayEvent, name: String)
    case request(ClientRequest)
    /// Lowers a pool's `pgp_num` and `pg_num` by one, as the manager does to begin a PG merge.
    case beginMerge(pool: String)
    /// Lets both monitors tick until their states are stable; then lets a timeout expire, if one is given.
    case ticks(Expiry?)
    /// Lets a new monitor sync from each of the two, and compares the new monitors.
    case sync
    /// Kills and restarts both monitors.
    case restart
    /// Kills both monitors, and starts each program on the store that the other wrote.
    case exchangeStores
    /// Chooses the monitor to which daemons and clients send the messages of later steps.
    case route(Route)
    /// Commits many versions of the maps, and lets both monitors trim the first ones.
    case trimHistory
    /// Connects the ``Listener``s, which stay until the next restart.
    case listen
    /// Runs the ``SubscriptionSurvey`` with both programs on the store of swift-ceph-mon, and in the tier `all` also on the other.
    case survey

    /// The name under which the step's deliberate differences are listed.
    var subject: String {
        switch self {
        case .command(let prefix, _): prefix
        case .message(.readyToMerge, _), .beginMerge: "merge"
        case .message: "message"
        case .mds: "mds beacon"
        case .manager: "mgr beacon"
        case .gateway: "gateway beacon"
        case .ticks: "ticks"
        case .sync: "sync"
        case .restart, .exchangeStores: "restart"
        case .request: "request"
        case .route, .trimHistory, .listen, .survey: description
        }
    }

    var description: String {
        switch self {
        case .command(_, let json): json
        case .message(let event, let osd): "\(event) from osd.\(osd)"
        case .mds(let event, let name): "\(event) from mds.\(name)"
        case .manager(let event, let name): "\(event) from mgr.\(name)"
        case .gateway(let event, let name): "\(event) from gateway \(name)"
        case .beginMerge(let pool): "start of a merge in pool \(pool)"
        case .ticks(let expiry): "ticks" + (expiry.map { " with the timeout for \($0)" } ?? "")
        case .sync: "sync"
        case .restart: "restart"
        case .exchangeStores: "exchange of stores"
        case .request(let request): "\(request)"
        case .route: "change of route"
        case .trimHistory: "trim"
        case .listen: "listen"
        case .survey: "survey"
        }
    }
}

/// A message of an OSD, without the epochs and addresses, which differ between the two clusters.
enum OSDEvent {
    /// A message from an OSD whose map is some epochs old, or has been trimmed if `by` is nil.
    indirect case late(OSDEvent, by: UInt32?)
    case boot
    case failure(of: Int32, MOSDFailure.Flags)
    case markMeDown(isDead: Bool)
    case markMeDead
    case alive
    case beacon
    case fullness(OSDState)
    case pgTemp(PGID, [Int32])
    /// Reports that all PGs of a pool exist.
    case created(pool: String)
    /// Reports whether the last PG of a pool can be merged.
    case readyToMerge(pool: String, Bool)
}

/// A message of librados.
enum ClientRequest {
    case poolOp(MPoolOp.Op, pool: String, name: String = "", snap: UInt64 = 0)
    case log(String)
}

/// A beacon of an MDS. An MDS that is not in the FS map boots instead, as a real one respawns.
enum MDSEvent {
    /// Boots as a new process that prefers a file system, or none if the name is empty.
    case boot(preferring: String)
    /// Reports the state that follows the current one on the way to `up:active` or `down:stopped`.
    case advance
    /// Reports a state, which need not be a valid successor.
    case report(MDSState)
    /// Reports the current state with a health warning.
    case warn
}

/// A beacon of a manager. A manager that is not in the manager map starts instead.
enum ManagerEvent {
    case start
    /// Reports that the modules run, if this manager is the active one.
    case beacon
    /// Reports that the modules run, even if this manager is a standby.
    case claimActive
    /// Sends statistics and a new service map instead of a beacon.
    case report
}

/// A beacon of an NVMe-oF gateway, with the full list of subsystems. A gateway that has not started does so first.
enum GatewayEvent {
    case start
    case serve
    case fail
    /// Reports that the gateway has no subsystems.
    case idle
}

/// A timeout that expires during ticks. No daemon sends beacons meanwhile.
enum Expiry: CaseIterable {
    case osdBeacons, downOSDs, mdsBeacons, managerBeacons

    /// The options that shorten the timeout, in the order in which they are set.
    var options: KeyValuePairs<String, String> {
        switch self {
        case .osdBeacons: ["mon_osd_report_timeout": "0"]
        case .downOSDs: ["mon_osd_adjust_down_out_interval": "false", "mon_osd_down_out_interval": "1"]
        case .mdsBeacons:
            ["mds_beacon_interval": "0", "mds_beacon_mon_down_grace": "0", "mds_beacon_grace": "2"]
        case .managerBeacons: ["mgr_tick_period": "0", "mon_mgr_beacon_grace": "2"]
        }
    }

    /// Whether the timeout is still running. A late tick restarts the grace periods of MDS daemons and managers, so a
    /// number of ticks does not ensure their expiry.
    func isRunning(in state: ComparedState) -> Bool {
        switch self {
        case .osdBeacons, .downOSDs: false
        case .mdsBeacons:
            state.values(of: "fs dump", endingWith: ".gid").count
                > state.values(of: "fs dump", endingWith: ".laggy_since").count
        case .managerBeacons: state.values(of: "mgr dump", endingWith: "gid") != ["0"]
        }
    }
}
