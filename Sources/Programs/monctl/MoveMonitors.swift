import ArgumentParser
import ClusterClient
import Monitor
import MonitorServices
import StoreHistory
import SystemSupport

/// `monctl move-monitors`
struct MoveMonitors: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "move-monitors", abstract: "Moves the monitors to new addresses, one at a time.",
        discussion: """
            Prints the plan and asks for confirmation. The cluster keeps serving clients. Each host must already have its \
            new address. With a network, each monitor keeps its host bits and ports:

              monctl move-monitors 10.1.0.0/24 --dry-run
              monctl move-monitors a=10.1.0.7 b=10.1.0.8
            """)

    @ParentCommand var monctl: Monctl
    @Argument(help: "NAME=ADDRESS for each monitor to move, or one network for all monitors.")
    var destinations: [String] = []
    @Flag(help: "Print the plan and exit.")
    var dryRun = false
    @Flag(help: "Do not ask for confirmation.")
    var yes = false
    @Option(
        help: ArgumentHelp(
            "Keep listening on an old address until it has been unused for this long: 90m, 12h, 7d; 0 closes it at once.",
            valueName: "duration"))
    var keepOld = "7d"
    @Option(
        help: ArgumentHelp(
            "The time for a monitor to rejoin the quorum. (default: 60; 600 for ceph-mon, which you restart by hand)",
            valueName: "seconds"))
    var wait: Int?

    func run() async throws {
        let cluster = try monctl.connection.clientConfiguration()
        guard !destinations.isEmpty else {
            throw ValidationError("missing destination, as in 'monctl move-monitors 10.1.0.0/24 --dry-run'")
        }
        guard let grace = Self.seconds(keepOld) else {
            throw ValidationError(
                "invalid --keep-old '\(keepOld)': expected a duration such as 90m, 12h or 7d")
        }
        let move = try await MonitorMove(
            to: destinations, in: cluster, timeout: monctl.connection.effectiveTimeout, callbacks: .standard)
        Terminal.print(move.plan.text(keepingOldFor: grace > 0 ? keepOld : nil))
        guard !move.plan.steps.isEmpty, !dryRun else { return }
        try confirm()
        let map = try await move.run(grace: grace, rejoinTimeout: wait, progress: show)
        Terminal.print("All monitors have moved. Set this in the [global] section of every ceph.conf:")
        Terminal.print("\tmon_host = \(map.hostsText)")
        guard move.plan.canKeepOldAddresses, grace > 0 else { return }
        Terminal.print("'ceph health detail' lists the clients that still use an old address.")
    }

    private func confirm() throws {
        guard !yes else { return }
        guard Confirmation.ask("Continue?", acceptsPipedYes: true) == .given else {
            throw ValidationError("not confirmed, so nothing was changed; type 'yes', or pass --yes")
        }
    }

    private func show(_ event: MonitorMove.Event) {
        switch event {
        case .needsRestart(let name):
            Terminal.print(
                "mon.\(name) is exiting. Start it again on its host: systemctl start ceph-mon@\(name)")
        case .rejoined(let name, let addresses):
            Terminal.print("mon.\(name) is in quorum at \(addresses)")
        }
    }

    /// Parses a duration of at most ten years: `90`, `90s`, `90m`, `12h` or `7d`.
    private static func seconds(_ text: String) -> UInt32? {
        (UInt32(text) ?? TypedSpan.seconds(text)).flatMap { $0 > 10 * 365 * 86400 ? nil : $0 }
    }
}
