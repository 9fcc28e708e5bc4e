import ArgumentParser
import ClusterRecovery
import SystemSupport
import ToolAdvice

/// `gather`
struct Gather: ConfiguredCommand {
    static let configuration = CommandConfiguration(
        commandName: "gather",
        abstract: "Packs this host's recovery data into one file, for 'recover' on another host.",
        usage: "monstore-tool gather FILE",
        discussion: """
            FILE is a tar file with the monitor stores, the OSDs' maps, keyrings, backups and archives. It contains the \
            cluster's keys. Monitors and OSDs must be stopped.
            """)

    @OptionGroup var settings: StoreSettings
    @Argument(help: "the new file; - for standard output") var file: String
    @Option(
        help: ArgumentHelp(
            "this host's root directory, if it was booted from another disk", valueName: "dir"))
    var root = "/"

    func run() throws {
        let bundle = try HostBundle(root: root, context: .standard(settings))
        guard file == "-" else {
            try bundle.write(toFile: file)
            return Terminal.print(
                "wrote \(file). Copy it to the new monitor's host, and run there: \(ToolCommand.recoverFrom.on(nil, with: file))"
            )
        }
        guard !StandardStream.output.isTerminal else {
            throw ToolError(
                .usage, "will not write a tar file to a terminal; redirect stdout, or pass a file name")
        }
        try bundle.write(toDescriptor: 1)
    }
}
