import ToolAdvice

/// A cause that keeps a monitor out of the quorum, and that a monitor can know. The raw values appear in JSON.
package enum QuorumFault: String, Sendable {
    case addressLost = "address_lost"
    case otherCluster = "other_cluster"
    case secondCluster = "second_cluster"
    case storeCorrupt = "store_corrupt"
    case wrongKey = "wrong_key"
    case oldRelease = "old_release"
    case diskSlow = "disk_slow"
    case syncing
    case sessionLimit = "session_limit"

    /// The words that follow a subject such as `mon.b`.
    package var text: String {
        switch self {
        case .addressLost: "has an address that its host does not have"
        case .otherCluster: "belongs to another cluster"
        case .secondCluster: "belongs to a separately founded cluster with the same fsid"
        case .storeCorrupt: "has a corrupt store"
        case .wrongKey: "has a different mon. key"
        case .oldRelease: "lacks the release or features that the cluster requires"
        case .diskSlow: "has a slow disk"
        case .syncing: "is syncing its store"
        case .sessionLimit: "has reached its limit of sessions"
        }
    }

    /// The next step, for any kind of deployment.
    package var advice: String {
        switch self {
        case .addressLost:
            "if the host was renumbered, run '\(ToolCommand.moveInMonMap.on("DATA_DIRECTORY"))' on each stopped monitor's store, naming all monitors; if the address is translated (NAT), give the local address with --public-bind-addr"
        case .otherCluster: "compare fsid and mon_host"
        case .secondCluster:
            "compare the stores with '\(ToolCommand.summary.on("DATA_DIRECTORY"))', stop the monitors of the unwanted cluster, and start them with --force-sync --yes-i-really-mean-it, which discards their stores"
        case .storeCorrupt:
            "replace the store if the other monitors have a quorum; otherwise run '\(ToolCommand.planRecovery)'"
        case .wrongKey: "give all monitors the same keyring in their data directories"
        case .oldRelease: "upgrade it"
        case .diskSlow: "find what else uses the disk, or replace the disk"
        case .syncing: "wait; it joins the quorum afterwards"
        case .sessionLimit: "raise its limit of open files (LimitNOFILE), half of which is for sessions"
        }
    }
}
