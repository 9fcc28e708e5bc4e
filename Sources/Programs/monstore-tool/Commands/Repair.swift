import ArgumentParser
import ByteText
import CephCluster
import CephEncoding
import ClusterRecovery
import Consensus
import Monitor
import MonitorServices
import MonitorStore
import StoreCheck
import StoreCompaction
import SystemPackage
import SystemSupport
import ToolAdvice

/// `repair`
struct Repair: StoreWritingCommand {
    static let configuration = CommandConfiguration(
        commandName: "repair",
        abstract: "Writes a repaired copy of a store. Only --use changes the original.",
        discussion: """
            Copies all data whose checksum is valid, and skips corrupt blocks. Then restores missing or \
            corrupt values from the Paxos log, incrementals and full maps, and fixes the files in the \
            data directory that would stop ceph-mon. If two values conflict and the store does not prove \
            which is correct, both are kept and reported.

            With --use, that copy takes the place of the store, which is kept as store.db.before-repair-N. The store must \
            not have changed since, so stop the monitor before the repair. If the store's disk is full, write the copy to \
            another disk with --into; --use then keeps the old store there, inside the copy's directory.

            Exit status: as for 'check' on the copy.
            """)

    @OptionGroup var operand: StoreDirectory
    @Option(help: ArgumentHelp("directory for the repaired copy (default: PATH.repaired)", valueName: "dir"))
    var into: String?
    @Flag(
        help:
            "continue even if local OSDs have newer osdmaps and would delete pools, or --use loses later changes"
    ) var yes = false
    @Option(
        help: ArgumentHelp("replace the store with this repaired copy", valueName: "dir"),
        completion: .directory)
    var use: String?
    @Flag(
        help:
            "with --use on a full disk: delete the old files even if some of their sectors cannot be read and kept"
    )
    var dropUnreadable = false

    var recordsLosses: Bool { true }

    func validate() throws {
        guard use == nil || into == nil else { throw ValidationError("--use cannot be combined with --into") }
        guard use != nil || !dropUnreadable else { throw ValidationError("--drop-unreadable needs --use") }
    }

    func run() throws {
        guard let use else { return try writeCopy() }
        let copy = try MonitorDirectory(path: use)
        try StoreAge.refuseOld(use, unless: yes)
        let report = try CheckReport(of: copy)
        let kept = try RepairedCopy(
            copy: copy, report: report, original: store.directory, acceptsLoss: yes,
            dropsUnreadable: dropUnreadable, note: { Terminal.note($0) }
        ).install()
        Terminal.print("\(store.path) now has the repaired store, and the old one is kept at \(kept)")
        guard report.count(.error) == 0 else {
            return Terminal.print(
                "warning: 'check' still finds errors in this store. Keep the old one, and prefer to redeploy this monitor, "
                    + "or to run '\(ToolCommand.recover)' if there is no quorum")
        }
        Terminal.print("next: start the monitor. Remove \(use) and the old store once it runs")
    }

    private func writeCopy() throws {
        let began = ContinuousClock.now
        let directory = try store.directory
        let origin = try DatabaseDirectory.fingerprint(of: directory.database)
        let before = try check(directory)
        var output = Output()
        guard
            before.findings.contains(where: \.isRepairable)
                || StoreChecker.SmallFiles(directory).lostLog != nil
        else {
            try output.line("no repairable problems found")
            try before.write(
                path: store.path, seconds: (ContinuousClock.now - began) / .seconds(1), to: &output)
            try output.finish()
            return try before.throwExitStatus()
        }
        try noteSkippedFiles(of: directory, before)
        let path =
            store.path.count > 1 && store.path.hasSuffix("/") ? String(store.path.dropLast()) : store.path
        let target = into ?? path + ".repaired"
        try output.line("copying \(path) to \(target)")
        try output.flush()
        let writer = RepairWriter(
            original: directory, target: target, isDataDirectory: store.isDataDirectory(directory),
            options: settings.options)
        let (copier, salvaged) = try writing(to: target) {
            try writer.copy(needsSalvage: before.needsSalvage)
        }
        copier.noteExpansion(of: writer.database)
        for part in salvaged?.lostParts ?? [] { try output.line("corrupt: \(part)") }
        let (report, lost) = try writing(to: target) {
            try writer.repair(salvaged, start: { try Monitor.tryStart(on: $0) }) { line in
                try output.line(line)
                try output.flush()
            }
        }
        try writer.recordOrigin(origin)
        for line in lost { try output.line("lost: \(line)") }
        try report.write(path: target, seconds: (ContinuousClock.now - began) / .seconds(1), to: &output)
        try output.flush()
        try StoreAge.refuseOld(target, unless: yes)
        let isIntact = lost.isEmpty && salvaged == nil && StoreChecker.SmallFiles(directory).losses.isEmpty
        try writeNextSteps(path, target, report, isIntact: isIntact, &output)
        try output.finish()
        try report.throwExitStatus()
    }

    /// `check` has no verdict on a store with a bad sector, but the rest of that store can be copied.
    private func check(_ directory: MonitorDirectory) throws -> CheckReport {
        do {
            return try CheckReport(of: directory)
        } catch let error as StoreError where error.isUnreadableBlock {
            Terminal.note(
                "\(error). The copy will lack what the disk cannot read. A read error may pass, so check the disk (dmesg) before you use the copy"
            )
            return CheckReport(unreadable: error)
        }
    }

    /// Adds the next step to an error that the place of the copy has caused.
    private func writing<Result>(to target: String, _ body: () throws -> Result) throws -> Result {
        do {
            return try translated(body)
        } catch let error as StoreError
            where error.isOutOfSpace || error.code == .readOnlyFileSystem || error.code == .permissionDenied
        {
            let cleanup =
                FileSystem.exists("\(target)/store.db") ? "Remove the unfinished \(target), and run" : "Run"
            throw StoreError(
                error.kind,
                "cannot write the copy: \(error). \(cleanup) \(RepairAdvice.newDirectory(for: store.path)) "
                    + "on another disk that this user may write to")
        }
    }

    /// A copy of `store.db` alone cannot fix the other files of the data directory.
    private func noteSkippedFiles(of directory: MonitorDirectory, _ report: CheckReport) throws {
        let names = report.findings.compactMap(\.fileRepair?.name)
        guard let path = directory.path, !store.isDataDirectory(directory), !names.isEmpty else { return }
        let message =
            "cannot repair \(names.joined(separator: ", ")): not part of store.db; "
            + "run `\(ToolCommand.repair.on(path))`"
        guard report.findings.count(where: \.isRepairable) > names.count else {
            throw ToolError(.usage, message)
        }
        Terminal.note(message)
    }

    private func writeNextSteps(
        _ path: String, _ target: String, _ report: CheckReport, isIntact: Bool, _ output: inout Output
    ) throws {
        guard report.isStartable else {
            return try output.line(
                "next: a monitor cannot start on the copy. Replace this monitor, or recover from "
                    + "an older store or a backup")
        }
        let monitors = (try? MonMap.stored(in: SnapshotStore(path: MonitorDirectory(path: target).database)))?
            .monitors.count
        if !isIntact, let monitors, monitors > 1 {
            try output.line(
                "next: if the other monitors have quorum, remove this one (`ceph mon remove`) "
                    + "and redeploy it, so that it syncs from them. Use this copy only if no better "
                    + "store exists")
        }
        if !isIntact {
            try output.line(
                "warning: if this copy runs as the only monitor, OSDs with newer osdmaps will "
                    + "DELETE the pools that it lacks. `\(ToolCommand.recover)` imports the OSDs' newer "
                    + "maps")
        }
        if !report.isClean {
            try output.line(
                "next: the copy is not clean. Prefer `\(ToolCommand.recover)`, which adds what other stores, "
                    + "backups and keyrings have")
        }
        let command = ToolCommand.useRepairedCopy.on(path, with: target)
        let purpose = report.isClean ? "to use the copy" : "to use the copy in spite of its errors"
        try output.line("\(purpose), keep the monitor stopped and run: \(command)")
    }
}
