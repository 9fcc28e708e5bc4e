import ArgumentParser
import CephCommon
import CephEncoding
import ClusterDoctor
import Messenger
import MonitorDaemon
import NIOCore
import SystemSupport

/// `monctl doctor`
struct Doctor: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "doctor", abstract: "Checks the monitors, the network and this host's client.",
        discussion: """
            First lists each monitor with its state, program, version and store size. Needs no quorum, changes nothing, \
            and takes less than 15 seconds. As root on a monitor's host, it also examines \
            that monitor's files and start, and uses its key to compare the keys and clocks of all monitors.

            Exit status: 0 no fault, and a login has worked; 2 a cause was found; 3 a fault without a known cause, or an untested client.
            """)

    @ParentCommand var monctl: Monctl

    func run() async throws {
        let (options, printer) = (monctl.connection, try monctl.io.makePrinter())
        let isUnconfigured =
            options.configurationPath == nil && options.monHost == nil && options.cluster == "ceph"
        let found = isUnconfigured ? OrchestratorFiles() : nil
        let keyring = options.name == "client.admin" ? found?.overrides ?? [] : []
        Terminal.progress("doctor", whileIdle: true)
        defer { Terminal.endProgress() }
        let host = try await HostFacts(
            file: options.configurationPath ?? found?.configuration, name: options.name,
            cluster: options.cluster,
            overrides: keyring + options.overrides,
            startCheck: StartCheck.failures)
        let diagnosis = await MonitorDiagnosis(host, isThorough: true)
        Terminal.endProgress()
        var output = diagnosis.text
        if let format = monctl.io.structuredFormat {
            guard let style = CephFormatter.Style(rawValue: format) else {
                throw ValidationError(
                    "invalid format '\(format)': expected plain, json, json-pretty, xml or xml-pretty")
            }
            var formatter = CephFormatter.strict(style)
            formatter.dump("doctor", diagnosis)
            output = formatter.text
        }
        try printer.print(MonClientReply(code: 0, status: "", output: ByteBuffer(cephText: output)))
        throw ExitCode(diagnosis.exitStatus)
    }
}
