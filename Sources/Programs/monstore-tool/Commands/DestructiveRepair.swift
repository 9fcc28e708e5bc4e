import ArgumentParser
import MonitorStore
import StoreCheck
import StoreCompaction
import SystemPackage
import SystemSupport
import ToolAdvice

/// `destructive-repair`
struct DestructiveRepair: StoreWritingCommand {
    static let configuration = CommandConfiguration(
        commandName: "destructive-repair",
        abstract: "Rewrites a corrupt database with the data that is still readable. Prefer 'repair'.",
        discussion: """
            Keys in corrupt parts of the files are lost or revert to older values, and 'check' reports that \
            from then on. The old database is kept as store.db.before-repair-N. To undo the command, replace the files of store.db with the kept ones. \
            'repair' recovers more, and writes to a copy.
            """)

    @OptionGroup var operand: StoreDirectory
    @OptionGroup var format: FormatOption

    var recordsLosses: Bool { true }

    func run() throws {
        let directory = try store.directory
        let before = try store.sizeOnDisk()
        let salvage = try SalvageInPlace.run(on: directory, name: store.path, options: settings.options)
        salvage.copier.noteExpansion(of: directory.database)
        for part in salvage.source.lostParts { Terminal.note("corrupt: \(part)") }
        for key in salvage.source.lostKeys { Terminal.note("lost or outdated: \(key)") }
        Terminal.note("old database kept at \(salvage.oldDatabase)")
        let report = SizeReport(
            command: "destructive-repair", before: before, after: try store.sizeOnDisk(), seconds: 0,
            path: directory.database)
        try report.write(format, heading: "destructive-repair completed without reporting an error")
    }
}
