import ConsensusTypes
import ToolAdvice

/// A cause that `monctl doctor` can name, or a symptom that it has seen.
struct Cause: Equatable, Sendable {
    /// The name in JSON.
    let code: String
    /// The words that follow a subject such as `mon.b`.
    let text: String
    /// The next step, for any kind of deployment. ``Remedies`` adapts it to the state of the cluster.
    let advice: String

    /// All causes. Each comes before those that it can bring about.
    static let all: [Cause] =
        [
            .nameUnresolved, .otherCluster, .secondCluster, .syncPending, .addressLost, .wrongOwner,
            .storeCorrupt,
            .healthError,
            .storeMoved, .diskFull, .cannotStart, .wrongAddress, .notInitialMember, .notRunning,
            .hostUnreachable,
            .portFiltered, .portRejected, .oneProtocol, .oneDirection, .largePackets, .diskSlow,
            .unresponsive,
            .wrongKey, .oldRelease, .otherMonMap, .clockSkew, .syncing, .sessionLimit, .brokenPath,
            .tooFewMonitors, .retired,
        ] + ofClient + symptoms

    private static let ofClient: [Cause] = [.monHostOutdated, .missingCaps, .loginFailed]
    private static let symptoms: [Cause] = [.noQuorum, .outOfQuorum, .election, .keyRefused, .commandFailed]

    /// Whether this is only an abnormal observation, whose cause is unknown.
    var isSymptom: Bool { Self.symptoms.contains(self) }
    /// Whether this accounts for a failure of this host's client.
    var explainsClient: Bool { Self.ofClient.contains(self) || self == .commandFailed }
    /// Whether this can be the reason why a monitor is not in the quorum.
    var keepsMonitorsOut: Bool { !explainsClient && ![.healthError, .nameUnresolved].contains(self) }
}

/// The causes that a monitor reports too.
extension Cause {
    init(_ fault: QuorumFault) { self.init(code: fault.rawValue, text: fault.text, advice: fault.advice) }

    static let addressLost = Cause(.addressLost)
    static let otherCluster = Cause(.otherCluster)
    static let secondCluster = Cause(.secondCluster)
    static let storeCorrupt = Cause(.storeCorrupt)
    static let wrongKey = Cause(.wrongKey)
    static let oldRelease = Cause(.oldRelease)
    static let diskSlow = Cause(.diskSlow)
    static let syncing = Cause(.syncing)
    static let sessionLimit = Cause(.sessionLimit)
}

/// The causes on a monitor's host.
extension Cause {
    static let wrongOwner = Cause(
        code: "wrong_owner", text: "has files of the wrong owner",
        advice: "give the data directory to the monitor's user")
    static let storeMoved = Cause(
        code: "store_moved", text: "has its store in another directory",
        advice: "keep that directory until a compaction has brought the store back")
    static let diskFull = Cause(
        code: "disk_full", text: "has a full disk", advice: "free some space, or shrink the store")
    static let syncPending = Cause(
        code: "sync_pending", text: "would erase its store at its next start",
        advice:
            "do not start it before the other monitors have a quorum; if they cannot form one, run "
            + "'\(ToolCommand.planRecovery)'")
    static let healthError = Cause(
        code: "health_error", text: "has a health error",
        advice: "follow the details above, or look the code up in docs/operating/health.md")
    static let cannotStart = Cause(
        code: "cannot_start", text: "cannot start",
        advice: "remove this obstacle, and start the monitor")
    static let notRunning = Cause(
        code: "not_running", text: "is not running",
        advice: "start it; if it exits again, run '\(ToolCommand.doctor)' on its host, and read its log")
    static let unresponsive = Cause(
        code: "unresponsive", text: "does not respond",
        advice: "check the load, the disk and the monitor's log on its host")
    static let clockSkew = Cause(
        code: "clock_skew", text: "has a wrong clock", advice: "synchronize the clock of its host")
}

/// The causes in the network.
extension Cause {
    private static let openPorts =
        "allow all monitor ports (TCP 3300 and 6789) in both directions, on the hosts and between them"

    static let hostUnreachable = Cause(
        code: "host_unreachable", text: "is cut off from the network, or switched off",
        advice: "check the host's power, link, address, routes and firewall")
    static let portFiltered = Cause(
        code: "port_filtered", text: "has a firewall that drops connections", advice: openPorts)
    static let portRejected = Cause(
        code: "port_rejected", text: "has its connections rejected",
        advice: "run '\(ToolCommand.doctor)' on its host to see whether it runs; if it does, \(openPorts)")
    static let oneProtocol = Cause(
        code: "one_protocol", text: "is reachable with only one protocol", advice: openPorts)
    static let oneDirection = Cause(
        code: "one_direction", text: "is in the quorum, but cannot be reached from this host",
        advice:
            "run '\(ToolCommand.doctor)' on its host; if that finds nothing, check the firewalls and routes in between"
    )
    static let largePackets = Cause(
        code: "large_packets", text: "loses large packets",
        advice: "give all hosts and switch ports the same MTU")
    static let brokenPath = Cause(
        code: "broken_path", text: "does not reach another monitor",
        advice:
            "run '\(ToolCommand.doctor)' on these monitors' hosts, which tests firewall, routes, MTU and keys; "
            + "if it finds none at fault, compare their auth_ and ms_ options")
}

/// The causes in the monmap and the configuration.
extension Cause {
    static let nameUnresolved = Cause(
        code: "name_unresolved", text: "has a name in mon_host that does not resolve",
        advice: "fix DNS, or put addresses in mon_host")
    static let wrongAddress = Cause(
        code: "wrong_address", text: "is not at the address where the others look for it",
        advice:
            "compare the monmap and mon_host with the monitor's public_addr, public_bind_addr and public_network, "
            + "and check any address translation")
    static let notInitialMember = Cause(
        code: "not_initial_member", text: "is not in mon_initial_members",
        advice: "give mon_initial_members the names with which the monitors are started, and restart them")
    static let otherMonMap = Cause(
        code: "other_monmap", text: "has a different monmap",
        advice: "keep all stores, and see what each has with '\(ToolCommand.compare.on("DATA_DIRECTORY"))'")
    static let retired = Cause(
        code: "retired", text: "was removed from the monmap",
        advice:
            "do not start it on this store: disable any service for it, and move its data directory away. "
            + "To get the monitor back, add it again as a new one")
    static let tooFewMonitors = Cause(
        code: "too_few_monitors", text: "reaches too few monitors for a quorum",
        advice:
            "bring a majority back. If the others are lost for good, follow docs/operating/monitors-are-dead.md: with a survivor of "
            + "the last quorum, 'monmap --only' keeps the OSDs running; without one, you need 'recover'")
    static let monHostOutdated = Cause(
        code: "mon_host_outdated", text: "has no member of the quorum in mon_host",
        advice: "list all monitors in mon_host; until then, new clients and daemons on this host hang")
    static let loginFailed = Cause(
        code: "login_failed", text: "has a client that cannot log in",
        advice:
            "compare this host's keyring, mon_host and auth_ options with those of a host on which 'ceph' works"
    )
    static let missingCaps = Cause(
        code: "missing_caps", text: "lacks the capabilities for 'ceph status'",
        advice:
            "use a client with the capability mon 'allow r', or change this one's with 'ceph auth caps', "
            + "which replaces all of them")
}

/// The symptoms.
extension Cause {
    private static let readOn =
        "read what the monitors have logged; if this lasts, run '\(ToolCommand.doctor)' as root on each monitor's host"

    static let noQuorum = Cause(code: "no_quorum", text: "shows no quorum", advice: readOn)
    static let outOfQuorum = Cause(code: "out_of_quorum", text: "is outside the quorum", advice: readOn)
    static let election = Cause(code: "election", text: "has just had an election", advice: readOn)
    static let keyRefused = Cause(
        code: "key_refused", text: "has a mon. key that the quorum does not accept everywhere",
        advice: "compare the keyring in each monitor's data directory with 'ceph auth get mon.'")
    static let commandFailed = Cause(
        code: "command_failed", text: "cannot run 'ceph status'",
        advice:
            "run '\(ToolCommand.doctor)' on another host, which shows whether this host or the monitors are at fault"
    )
}

/// A cause with its evidence.
struct QuorumFinding: Sendable {
    let cause: Cause
    let evidence: String
    /// The index of the monitor at fault; nil if the evidence points to none.
    var monitor: Int?
    /// Replaces the sentence that the monitor and the cause would make.
    var summary: String?
    /// Replaces the cause's general advice.
    var ownAdvice: String?
    /// Further lines of evidence.
    var details: [String] = []

    init(
        _ cause: Cause, _ evidence: String, monitor: Int? = nil, summary: String? = nil, advice: String? = nil
    ) {
        (self.cause, self.evidence, self.monitor, self.summary) = (cause, evidence, monitor, summary)
        ownAdvice = advice
    }
}
