import ArgumentParser

/// The PATH of a command, with the options that say how to open it.
protocol StoreOperand: ParsableArguments {
    var path: String { get }
    var settings: StoreSettings { get set }
    /// Whether `--at` and `--archive-key` have a meaning.
    static var acceptsBackups: Bool { get }
}

/// The PATH of a command that needs a monitor's own files.
struct StoreDirectory: StoreOperand {
    static let acceptsBackups = false

    @Argument(help: "a monitor's data directory, or its store.db", completion: .directory)
    var path: String
    @OptionGroup var settings: StoreSettings
}

/// The PATH of a command that can also read a backup or an archive.
struct StoreOrBackup: StoreOperand {
    static let acceptsBackups = true

    @Argument(
        help: "a monitor's data directory, its store.db, a backup or an archive", completion: .directory)
    var path: String
    // `CephArguments` parses these two options, because they may appear anywhere. They are declared here for the help.
    @Option(
        help: ArgumentHelp(
            "for an archive or a backup, the point in time to read: '2026-12-22 14:05', 'yesterday 18:00', 2h",
            valueName: "time"))
    private var at: String?
    @Option(
        help: ArgumentHelp(
            "a file with the passphrase or private key of an encrypted archive or backup", valueName: "file"),
        completion: .file())
    private var archiveKey: String?
    @OptionGroup var settings: StoreSettings
}
