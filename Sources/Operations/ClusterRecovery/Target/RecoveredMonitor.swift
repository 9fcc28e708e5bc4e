import CephCluster
import CephEncoding
import ToolAdvice

/// The monitor that will run on a recovered store: the command that starts it, and the operator's steps after that.
package struct RecoveredMonitor {
    package let name: String
    /// The shell command that starts the monitor, or nil if the operator must start it.
    package private(set) var startCommand: String?
    /// The operator's remaining steps. They include starting the monitor if there is no ``startCommand``.
    package private(set) var steps: [String]
    /// The steps including the start, for when ``startCommand`` has failed.
    package let allSteps: [String]
    /// What the operator must know before the first step.
    package let cautions: [String]
    private let dataDirectory: String
    private let probe: StartupProbe

    /// - Parameters:
    ///   - given: the operator's start command, which overrides the deployment's.
    ///   - canStart: whether this process may start the monitor.
    init(
        _ rescue: Rescue, in dataDirectory: String, of deployment: Deployment, startCommand given: String?,
        canStart: Bool
    ) {
        let map = rescue.monMap
        self.dataDirectory = dataDirectory
        cautions =
            [
                "First read the list 'missing or changed' above. Where it says not to start a daemon, it overrides these steps."
            ]
            + (rescue.hasUnreadEncryptedOSDs ? [Self.lockedDisksCaution] : [])
        probe = StartupProbe(from: rescue)
        name = Deployment.member(ofDirectory: dataDirectory, in: map) ?? map.ranks.first ?? "NAME"
        let chown = deployment.chownCommand(for: dataDirectory)
        steps = [chown].compactMap(\.self) + deployment.rescueSteps(rescue, startOf: name)
        steps.append("work through the list 'missing or changed' above")
        steps +=
            rescue.suspendedStretchMode?.steps ?? [
                "add monitors until there are three, each with an empty data directory"
            ]
        allSteps = steps
        // Starting a monitor can start OSDs too, through systemd's targets or Rook's operator.
        guard canStart, rescue.keptOutOSDs.isEmpty else { return }
        let standard = deployment.startCommand(of: name, in: map)
        startCommand = given ?? standard.map { (chown.map { "\($0); " } ?? "") + $0 }
        if startCommand == nil, deployment == .rook, Self.kubectlReaches(map.fsid) {
            let first = steps.prefix { !$0.hasSuffix("ceph -s") }
            startCommand = (["set -e"] + first).joined(separator: "\n")
            steps.removeFirst(first.count)
        }
        if let startCommand {
            steps.removeAll { $0 == startCommand || $0 == standard || $0 == chown || $0.hasSuffix("ceph -s") }
        }
    }

    private static let lockedDisksCaution =
        "Some encrypted OSDs were not read. If their disks are only locked, START NO OSD yet, and follow 'Locked disks' in docs/operating/monitors-are-dead.md."

    /// Whether `kubectl` works on this host and is configured for the Rook cluster with this fsid.
    private static func kubectlReaches(_ fsid: CephUUID) -> Bool {
        let query =
            "kubectl --request-timeout=10s -n rook-ceph get secret rook-ceph-mon -o 'jsonpath={.data.fsid}' 2> /dev/null"
        return (try? ChildProcess.run(["/bin/sh", "-c", "[ \"$(\(query) | base64 -d)\" = \(fsid) ]"])) == 0
    }

    /// Runs ``startCommand``, and waits until the monitor has a quorum.
    package func start() throws {
        guard let startCommand else { return }
        let status = try ChildProcess.run(["/bin/sh", "-c", startCommand])
        guard status == 0 else {
            throw ToolError(
                .unavailable,
                "cannot start mon.\(name): the start command failed with status \(status); see the monitor's log, and then "
                    + "follow the steps above. To restore the old store instead: \(ToolCommand.undoRecovery.on(dataDirectory))"
            )
        }
        try probe.wait(seconds: 120)
    }
}
