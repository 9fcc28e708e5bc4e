import ArgumentParser
import CephCommon
import ClusterClient
import Consensus
import SystemSupport

/// `monctl backup`
struct Backup: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "backup", abstract: "Copies the monitor store of a running cluster into one file.",
        discussion: """
            Requires the mon. key (--keyring /var/lib/ceph/mon/ceph-NAME/keyring). The file contains every key of the \
            cluster, so keep it safe. 'monstore-tool FILE' reads it (summary, ask, history), and 'monstore-tool recover \
            FILE' restores it together with the OSDs' newer maps. Never start a monitor from a backup alone.

            If FILE is already a backup, the new commits are appended. If that is not possible, or the file has grown \
            large, a full copy replaces it and the old file becomes FILE.previous.
            """)

    @ParentCommand var monctl: Monctl
    @Option(help: ArgumentHelp("The backup file to create or update.", valueName: "file"))
    var to: String

    func run() async throws {
        // Monitors send their store only to other monitors.
        let cluster = try monctl.connection.clientConfiguration(as: "mon.")
        switch try await StoreBackup(path: to, of: cluster, callbacks: .standard).run() {
        case .copied(let version, let bytes, let previous):
            let kept = previous.map { "; the previous backup is \($0)" } ?? ""
            Terminal.print(
                "\(to): full copy at Paxos version \(version), \(CephUnits.bytes(UInt64(bytes)))\(kept)")
        case .appended(let commits, let version):
            Terminal.print("\(to): \(commits) commits added, now at Paxos version \(version)")
        }
    }
}
