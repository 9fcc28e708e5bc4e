import ByteText

/// A command line that a message tells the operator to run. A test parses every case with its program's parser.
///
/// A word in capitals is a placeholder. It is printed as it is, unless the message knows its value.
package enum ToolCommand: String, CaseIterable, Sendable {
    // Inspection
    case check = "monstore-tool PATH check"
    case summary = "monstore-tool PATH summary"
    case ask = "monstore-tool PATH ask"
    case plan = "monstore-tool PATH plan"
    case compare = "monstore-tool PATH compare OTHER"
    case snapshots = "monstore-tool PATH snapshots"
    case listTypes = "monstore-tool decode --list"

    // Editing, copying and repair
    case compact = "monstore-tool PATH compact"
    case compactThroughScratch = "monstore-tool PATH compact --scratch DIR"
    case convertToRocksDB = "monstore-tool PATH convert --to rocksdb"
    case copy = "monstore-tool PATH store-copy NEW"
    case replayTrace = "monstore-tool PATH replay-trace TRACE"
    case repair = "monstore-tool PATH repair"
    case repairInto = "monstore-tool PATH repair --into NEW"
    case useRepairedCopy = "monstore-tool PATH repair --use COPY"
    case useCopyDroppingUnreadable = "monstore-tool PATH repair --use COPY --drop-unreadable"
    case acceptRepairGaps = "monstore-tool PATH rm monitor repair_gaps"
    case rebuild = "monstore-tool PATH rebuild"
    case editMonMap = "monstore-tool PATH monmap"
    case moveInMonMap = "monstore-tool PATH monmap --move a=ADDRESS --move b=…"
    case undoMonMap = "monstore-tool PATH monmap --undo"

    // Recovery
    case recover = "monstore-tool recover"
    case recoverFrom = "monstore-tool recover BACKUP"
    case planRecovery = "monstore-tool recover --dry-run"
    case undoRecovery = "monstore-tool recover --undo --into PATH"
    case rescue = "monstore-tool NEW rescue --old PATH"

    // Running clusters
    case doctor = "monctl doctor"
    case follow = "monctl follow"
    case backup = "monctl backup"
    case moveMonitors = "monctl move-monitors"

    /// The placeholder for the store that the command works on.
    private static let store = "PATH"

    /// The command line for a store, or with its placeholder if the path is not known.
    /// - Parameter operand: the value of the command's other placeholder.
    package func on(_ path: String?, with operand: String? = nil) -> String {
        let words = rawValue.split(separator: " ").map { word in
            let value = word == Self.store ? path : word.allSatisfy(\.isUppercase) ? operand : nil
            return value.map(Escape.shellWord) ?? String(word)
        }
        return words.joined(separator: " ")
    }
}

extension ToolCommand: CustomStringConvertible {
    /// The command line with its placeholders.
    package var description: String { rawValue }
}
