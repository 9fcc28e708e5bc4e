import ArgumentParser
import CephCommon
import MonitorStore

/// `show-versions`
struct ShowVersions: StoreCommand {
    static let configuration = CommandConfiguration(
        commandName: "show-versions", abstract: "Prints the first and last committed version of a service.")

    @OptionGroup var operand: StoreOrBackup
    @Argument(help: "monmap, osdmap, mdsmap, auth, logm, …") var service: String?
    @Option(help: "the service, in the syntax of ceph-monstore-tool") var mapType: String?
    @OptionGroup var format: FormatOption

    func validate() throws {
        if service == nil && mapType == nil { throw ValidationError("missing service name, such as osdmap") }
    }

    func run() throws {
        let service = mapType ?? service ?? ""
        let reader = try store.openForReading()
        let first = try reader.version(.firstCommitted(service)) ?? 0
        let last = try reader.version(.lastCommitted(service)) ?? 0
        var output = Output()
        if let style = format.style {
            try FormatOption.write(style, to: &output) { formatter in
                formatter.object("versions") {
                    $0.string("service", service)
                    $0.int("first_committed", first)
                    $0.int("last_committed", last)
                }
            }
        } else {
            try output.write("first committed:\t\(first)\nlast  committed:\t\(last)\n")
        }
        try output.finish()
    }
}
