import ArgumentParser
import CephCommon
import ClusterRecovery
import StoreGrowth
import SystemSupport

/// `summary`: the contents of a store, a row for each prefix.
struct Summary: StoreCommand {
    static let configuration = CommandConfiguration(
        commandName: "summary", abstract: "Shows a store's cluster, last write and space usage.",
        discussion: """
            If the store is unusually large, names the cause, the next step and the space that it frees. The last table \
            shows what keeps the oldest version of each service. It uses the options in the cluster's configuration \
            database, and cannot see those in a ceph.conf.
            """)

    @OptionGroup var operand: StoreOrBackup
    @OptionGroup var format: FormatOption

    func run() throws {
        let scratch = ScratchDirectory.temporary()
        defer { withExtendedLifetime(scratch) {} }
        let (reader, warning) = try store.openSalvaging(scratch)
        let summary = try StoreSummary(StoreFiles(store, reader), reader)
        var output = Output()
        if let warning { Terminal.note(warning) }
        if let failure = summary.growth.loadFailure {
            Terminal.note(
                "the services' versions were not examined, because a monitor cannot load them: \(failure)")
        }
        if let style = format.style {
            try FormatOption.write(style, to: &output) { formatter in
                formatter.object("summary") { summary.dump(to: &$0) }
            }
        } else {
            try summary.writeText(to: &output)
        }
        try output.finish()
    }
}
