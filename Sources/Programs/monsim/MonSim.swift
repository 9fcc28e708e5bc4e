import ArgumentParser
import BuildIdentity
import CTCMalloc  // the daemon's allocator

@main
struct MonSim: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "monsim",
        abstract: "Runs clusters of monitors in virtual time, with faults, and checks their invariants.",
        version: "monsim \(BuildIdentity.description)",
        subcommands: [Run.self, Replay.self, Shrink.self, Failover.self, Sites.self])
}
