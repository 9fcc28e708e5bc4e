import ArgumentParser
import CephCommon

/// `stats`
struct Stats: StoreCommand {
    static let configuration = CommandConfiguration(
        commandName: "stats", abstract: "Prints database statistics.",
        discussion: """
            The plain output is only a heading, like that of ceph-kvstore-tool for LevelDB. Use -f json \
            for levels, tables, logs and sizes, or 'summary' for an overview.
            """)

    @OptionGroup var operand: StoreOrBackup
    @OptionGroup var format: FormatOption

    func run() throws {
        let files = try StoreFiles(store, store.openForReading())
        var output = Output()
        if let style = format.style {
            try FormatOption.write(style, to: &output) { formatter in
                formatter.object("db_statistics") { files.dump(to: &$0) }
            }
        } else {
            try output.line("db_statistics ")
        }
        try output.finish()
    }
}
