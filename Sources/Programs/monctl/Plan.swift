import ArgumentParser
import ClusterPlan
import ClusterReaders
import SystemSupport

/// `monctl plan`
struct Plan: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "plan", abstract: "Shows what monitor commands would do, without running them.",
        usage: "monctl plan [COMMAND … | --file FILE] [--fail TYPE NAME] [--html]",
        discussion: """
            Reads the cluster's maps, runs the commands on a copy, and reports the monitor's reply, the risks, the \
            data movement and the changes to the maps. Map commands need only a key with mon 'allow r'.

              monctl plan osd crush move h3 rack=r2
              monctl plan --file maintenance.txt
              monctl plan --fail host h3

            \(PlanRequest.help)
            """)

    @ParentCommand var monctl: Monctl
    @Argument(parsing: .captureForPassthrough, help: "The command, as for 'ceph'.") var words: [String] = []

    func run() async throws {
        if words.contains(where: Help.isFlag) { throw CleanExit.helpRequest(self) }
        let (io, connection) = (monctl.io, monctl.connection)
        do {
            let request = try PlanRequest(
                arguments: ["-f", io.format] + (io.input.map { ["-i", $0] } ?? []) + words)
            let printer = try io.makePrinter()
            Terminal.progress("plan", whileIdle: true)
            defer { Terminal.endProgress() }
            let source = try await ClusterReader.read(
                for: request, from: connection.clientConfiguration(),
                connectTimeout: connection.effectiveConnectTimeout,
                timeout: connection.effectiveTimeout, callbacks: .standard)
            let report = try Planner.plan(request, on: source)
            Terminal.endProgress()
            try printer.print(report.rendered(as: request.format))
            if report.exitStatus != 0 { throw ExitCode(report.exitStatus) }
        } catch let error as PlanError where error.isUsageError {
            throw ValidationError(error.description)
        }
    }
}
