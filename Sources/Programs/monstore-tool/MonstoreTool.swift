import ArgumentParser
import BuildIdentity
import Glibc
import Monitor
import MonitorStore
import SystemSupport

@main
struct MonstoreTool: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "monstore-tool",
        abstract: "Reads, copies, converts, compacts and repairs the store of a Ceph monitor.",
        usage: "monstore-tool PATH COMMAND [ARGUMENTS] [OPTIONS]",
        discussion: """
            monstore-tool PATH check          find corruption and show how to fix it
            monstore-tool PATH ask status     run any read-only 'ceph' command offline
            monstore-tool PATH history --since 1h
            monstore-tool recover --dry-run   plan a recovery after losing all monitors

            PATH is a monitor's data directory (/var/lib/ceph/mon/ceph-a) or the store.db in it, with \
            LevelDB or RocksDB. Read-only commands also accept a backup from 'monctl backup' or an \
            archive from 'monctl follow'; --at TIME selects a point in time in an archive.

            The commands and command lines of ceph-monstore-tool and ceph-kvstore-tool work too, \
            including options after '--' and a backend before the path (monstore-tool rocksdb PATH \
            list). Special characters in prefixes and keys are URL-escaped, as in ceph-kvstore-tool. \
            Pass database options as --leveldb_NAME=VALUE or --rocksdb_NAME=VALUE. --quiet suppresses \
            progress and hints.

            Read-only commands change nothing in the directory, and work while the monitor is running. \
            With -o FILE, they write their output to FILE. \
            Commands that write refuse a store that is in use, and print how to undo the change.

            Exit status: 0 success, 1 not found, 64 usage error, 65 corrupt store, 66 not a store, 69 \
            unsupported store, 74 I/O error, 75 store in use.
            """,
        version: "monstore-tool \(BuildIdentity.description), for stores of Ceph 10.2 to 21.2",
        groupedSubcommands: [
            CommandGroup(name: "Inspection", subcommands: inspection),
            CommandGroup(
                name: "Editing",
                subcommands: [
                    SetKey.self, Remove.self, RemovePrefix.self, ReplayTrace.self, RandomGen.self,
                ]),
            CommandGroup(
                name: "Copy and repair",
                subcommands: [
                    StoreCopy.self, Convert.self, Compact.self, CompactPrefix.self, CompactRange.self,
                    Repair.self, DestructiveRepair.self, Rebuild.self, RewriteCrush.self,
                ]),
            CommandGroup(
                name: "Disaster recovery",
                subcommands: [Recover.self, Gather.self, Compare.self, Monmap.self, RescueStore.self]),
            CommandGroup(name: "Shell", subcommands: [Completion.self, Complete.self]),
        ])

    static var inspection: [any ParsableCommand.Type] {
        [
            Check.self, Summary.self, Ask.self, History.self, Get.self, DumpKeys.self, DumpPaxos.self,
            Dump.self, Diff.self, BlameCommand.self, Undelete.self, Plan.self, Report.self, DumpTrace.self,
            ShowVersions.self, Decode.self, List.self, ListCRC.self, Exists.self, CRC.self, GetSize.self,
            StoreCRC.self, Stats.self, Histogram.self, Snapshots.self,
        ]
    }

    static func main() {
        StandardStream.occupyClosed()
        // Store copies, backups and undo traces contain the cluster's keys.
        umask(0o077)
        var path: String?
        do {
            let arguments = try CephArguments(Array(Invocation.arguments.dropFirst()))
            path = arguments.store.path
            try run(arguments)
        } catch {
            ToolExit.terminate(with: error, store: path)
        }
    }

    private static func run(_ arguments: CephArguments) throws {
        Terminal.isQuiet = arguments.isQuiet
        for name in arguments.store.options.rocksdb.settingsWithoutEffect {
            Terminal.note("ignoring \(name) in --mon_rocksdb_options, so that ceph-mon can read the store")
        }
        try arguments.store.archives.validate()
        if let help = Overview.text(for: arguments.normalized) { return Terminal.print(help) }
        var command = try parseAsRoot(arguments.normalized)
        try arguments.output?.redirect(sparing: arguments.store.path)
        if var configured = command as? any ConfiguredCommand {
            configured.settings = arguments.store
            command = configured
        }
        try (command as? any StoreCommand)?.refuseOptionsOfBackups()
        if var writer = command as? any StoreWritingCommand {
            writer.adoptStoreConventions()
            try writer.refuseLostLog()
            command = writer
        }
        Terminal.progress(type(of: command)._commandName)
        defer { Terminal.endProgress() }
        try command.run()
    }
}
