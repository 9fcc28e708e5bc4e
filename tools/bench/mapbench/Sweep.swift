import ArgumentParser
import CephCluster
import CephCommands
import CephCommon
import CephEncoding
import Foundation
import Monitor

/// `mapbench sweep`: finds commands that would block the monitor's thread in a large cluster.
struct Sweep: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Runs every command with its widest arguments at two cluster sizes.",
        discussion: """
            Prints the CPU time of the longest turn at a tenth of the size and at the full size. A command fails if that turn exceeds \
            the limit, or if it takes a quarter of the limit and grows twice as fast as the cluster. A refused command is listed with \
            its error, because only its checks were measured.
            """)

    @Option(help: "number of OSDs") var osds: Int32 = 10_000
    @Option(help: "the longest allowed turn, in milliseconds") var limit = 200.0
    @Option(parsing: .upToNextOption, help: "only the commands that begin with one of these") var only = [""]

    func validate() throws {
        guard (2000...65_536).contains(osds) else { throw ValidationError("--osds takes 2000 to 65536") }
    }

    func run() throws {
        let (small, large) = (try SweptCluster(osds: osds / 10), try SweptCluster(osds: osds))
        var (count, failures) = (0, 0)
        for command in CommandTable.all[.newest] where command.flags.isDisjoint(with: [.obsolete, .manager]) {
            let signature = CommandSignature(command.signature)
            guard only.contains(where: signature.prefix.hasPrefix) else { continue }
            for (one, other) in zip(small.calls.widest(signature), large.calls.widest(signature)) {
                let (before, after) = (try small.measure(one), try large.measure(other))
                let fails = after.milliseconds > min(limit, max(before.milliseconds * 20, limit / 4))
                (count, failures) = (count + 1, failures + (fails ? 1 : 0))
                let times = String(format: "%7.1f %7.1f ms", before.milliseconds, after.milliseconds)
                print(
                    times, fails ? "FAIL" : "    ", other.title,
                    after.refusal.map { "(refused: \($0.prefix(70)))" } ?? "")
                fflush(nil)
            }
        }
        print("\(count - failures) passed, \(failures) failed")
        if failures > 0 { throw ExitCode.failure }
    }
}
