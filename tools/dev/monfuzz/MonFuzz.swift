import ArgumentParser

@main
struct MonFuzz: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "monfuzz",
        abstract: "Feeds corrupt input to every decoder, the store reader and a monitor.",
        discussion: """
            A trap, a hang or an unbounded allocation aborts the run and prints \
            the seed that reproduces it. An input passes if it yields a value or an error.
            """,
        subcommands: [FuzzRecords.self, FuzzStores.self, FuzzRepairs.self, FuzzClients.self])
}
