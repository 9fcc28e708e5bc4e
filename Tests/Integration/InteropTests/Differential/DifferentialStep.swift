import CephMessages
import CephTypes

/// One action that both monitors of a ``MonitorPair`` undergo.
enum DifferentialStep: CustomStringConvertible {
    case command(prefix: String, json: String)
    case message(OSDEvent, from: Int32)
    /// Kills and restarts both monitors.
    case restart
    /// Kills both monitors, and starts each program on the store that the other wrote.
    case exchangeStores

    /// The name under which the step's deliberate differences are listed.
    var subject: String {
        switch self {
        case .command(let prefix, _): prefix
        case .message: "message"
        case .restart, .exchangeStores: "restart"
        }
    }

    var description: String {
        switch self {
        case .command(_, let json): json
        case .message(let event, let osd): "\(event) from osd.\(osd)"
        case .restart: "restart"
        case .exchangeStores: "exchange of stores"
        }
    }
}

/// A message of an OSD, without the epochs and addresses, which differ between the two clusters.
enum OSDEvent {
    case boot
    case failure(of: Int32, MOSDFailure.Flags)
    case markMeDown(isDead: Bool)
    case markMeDead
    case alive
    case beacon
    case fullness(OSDState)
    case pgTemp(PGID, [Int32])
}
