import ArgumentParser
import MonitorStore
import StoreEditing
import SystemSupport
import ToolAdvice

/// The options for the trace file in which a command records how to undo its changes.
struct UndoOption: ParsableArguments {
    @Flag(inversion: .prefixedNo, help: "write a trace file that undoes the change")
    var undo = true
    @Option(help: ArgumentHelp("path of the undo trace", valueName: "file"))
    var undoFile: String?

    /// Runs `change`, and prints how to undo it.
    func record(in directory: MonitorDirectory, _ change: (inout UndoLog) throws -> Void) throws {
        let trace = undo ? undoFile ?? UndoLog.freePath(in: directory) : nil
        try UndoLog.record(to: trace, change) { trace in
            Terminal.note(
                "to undo: \(ToolCommand.replayTrace.on(directory.path ?? directory.database, with: trace))")
        }
    }
}
