/// A cause that keeps a monitor out of the quorum. `monctl`, `--check`, health, the log and the status page all report these.
///
/// A cause comes before those that it can bring about. The raw values appear in JSON.
package enum QuorumFault: String, CaseIterable, Sendable {
    case nameUnresolved = "name_unresolved"
    case addressLost = "address_lost"
    case otherCluster = "other_cluster"
    case wrongOwner = "wrong_owner"
    case storeMoved = "store_moved"
    case diskFull = "disk_full"
    case storeCorrupt = "store_corrupt"
    case notRunning = "not_running"
    case hostUnreachable = "host_unreachable"
    case portFiltered = "port_filtered"
    case portRejected = "port_rejected"
    case oneProtocol = "one_protocol"
    case oneDirection = "one_direction"
    case largePackets = "large_packets"
    case unresponsive
    case wrongKey = "wrong_key"
    case oldRelease = "old_release"
    case otherMonMap = "other_monmap"
    case clockSkew = "clock_skew"
    case diskSlow = "disk_slow"
    case syncing
    case sessionLimit = "session_limit"
    case tooFewMonitors = "too_few_monitors"

    /// The words that follow a subject such as `mon.b`.
    package var text: String {
        switch self {
        case .nameUnresolved: "has a name in mon_host that does not resolve"
        case .addressLost: "has an address that its host does not have"
        case .otherCluster: "belongs to another cluster"
        case .wrongOwner: "has files of the wrong owner"
        case .storeMoved: "has its store in another directory"
        case .diskFull: "has a full disk"
        case .storeCorrupt: "has a corrupt store"
        case .notRunning: "is not running"
        case .hostUnreachable: "is cut off from the network, or switched off"
        case .portFiltered: "has a firewall that drops connections"
        case .portRejected: "has a firewall that rejects connections"
        case .oneProtocol: "is reachable with only one protocol"
        case .oneDirection: "can connect in only one direction"
        case .largePackets: "loses large packets"
        case .unresponsive: "accepts connections, but does not respond"
        case .wrongKey: "has a different mon. key"
        case .oldRelease: "lacks the release or features that the cluster requires"
        case .otherMonMap: "has a different monmap"
        case .clockSkew: "has a wrong clock"
        case .diskSlow: "has a slow disk"
        case .syncing: "is syncing its store"
        case .sessionLimit: "has reached its limit of sessions"
        case .tooFewMonitors: "has too few monitors left"
        }
    }

    /// The next step, for any kind of deployment.
    package var advice: String {
        switch self {
        case .nameUnresolved: "fix DNS, or put addresses in mon_host"
        case .addressLost:
            "if the host was renumbered, run 'monstore-tool DATA_DIRECTORY monmap --move NAME=ADDRESS'; if the address is translated (NAT), give the local address with --public-bind-addr"
        case .otherCluster: "compare fsid and mon_host"
        case .wrongOwner: "give the data directory to the monitor's user"
        case .storeMoved:
            "keep that directory, and run 'monstore-tool DATA_DIRECTORY compact' while the monitor is stopped"
        case .diskFull:
            "free some space, or run 'monstore-tool DATA_DIRECTORY compact', and start the monitor"
        case .storeCorrupt:
            "replace the store if the other monitors have a quorum; otherwise run 'monstore-tool recover --dry-run'"
        case .notRunning: "start it; if it exits again, run 'monctl doctor' on its host, and read its log"
        case .hostUnreachable: "check the host's power, link, address and routes"
        case .portFiltered, .portRejected, .oneProtocol, .oneDirection:
            "allow all monitor ports (TCP 3300 and 6789) in both directions, on the hosts and between them"
        case .largePackets: "give all hosts and switch ports the same MTU"
        case .unresponsive: "check the load and the disk of its host, then restart it"
        case .wrongKey: "give all monitors the same keyring in their data directories"
        case .oldRelease: "upgrade it"
        case .otherMonMap:
            "find the current store with 'monstore-tool DATA_DIRECTORY compare OTHER', then stop the monitors that differ, and replace their stores"
        case .clockSkew: "synchronize the clock of its host"
        case .diskSlow: "find what else uses the disk, or replace the disk"
        case .syncing: "wait; it joins the quorum afterwards"
        case .sessionLimit: "raise its limit of open files (LimitNOFILE), half of which is for sessions"
        case .tooFewMonitors:
            "bring a majority back; if that is impossible, run 'monstore-tool recover --dry-run'"
        }
    }
}
