import ArgumentParser
import CephEncoding
import FoundationEssentials
import MonitorStore
import NIOCore
import StoreAnalysis
import SystemSupport

/// The options for the trace file in which a command records how to undo its changes.
struct UndoOption: ParsableArguments {
    @Flag(inversion: .prefixedNo, help: "write a trace file that undoes the change")
    var undo = true
    @Option(help: ArgumentHelp("path of the undo trace", valueName: "file"))
    var undoFile: String?

    /// Runs `change`, and writes the trace. If `change` fails partway, the trace undoes what it has applied.
    func record(in directory: MonitorDirectory, _ change: (inout UndoLog) throws -> Void) throws {
        var log = try open(for: directory)
        do {
            try change(&log)
        } catch {
            // The first error is the cause. If the trace cannot be written either, its spool remains.
            try? log.finishAfterFailure()
            throw error
        }
        try log.finish()
    }

    private func open(for directory: MonitorDirectory) throws -> UndoLog {
        guard undo else { return UndoLog() }
        return try UndoLog(
            path: undoFile ?? Self.freePath(in: directory.path ?? "\(directory.database)/.."),
            store: directory
        )
    }

    /// The spool of a killed command has the only copy of the old values, so its number is taken too.
    private static func freePath(in directory: String) -> String {
        var number = 1
        while ["trace", "trace.part"].contains(where: {
            FileSystem.exists("\(directory)/undo-\(number).\($0)")
        }) {
            number += 1
        }
        return "\(directory)/undo-\(number).trace"
    }
}

/// Writes a reverting transaction before each transaction is applied. At the end, the file has them in
/// reverse order, so that `replay-trace` restores the store.
struct UndoLog: ~Copyable {
    private let path: String?
    private let storePath: String
    /// The position of each reverting transaction in the spool.
    private var reverts: [Range<Int>] = []
    private let spool: OpenFile?

    init() {
        path = nil
        storePath = ""
        spool = nil
    }

    init(path: String, store: MonitorDirectory) throws {
        let spool = try OpenFile(overwriting: "\(path).part", mode: 0o600)
        try FileSystem.syncDirectory(FileSystem.parent(of: path))
        self.path = path
        storePath = store.path ?? store.database
        self.spool = consume spool
    }

    /// Records on disk how to undo a transaction, then applies it.
    mutating func apply(_ transaction: StoreTransaction, to database: any DatabaseStore) throws {
        if path != nil {
            let encoded = CephEncoder.encode(try revert(of: transaction, in: database))
            let bytes = try TraceChecksum.appended(to: encoded)
            let start = reverts.last?.upperBound ?? 0
            try spool?.writeBuffer(bytes, at: start)
            try spool?.syncData()
            reverts.append(start..<start + bytes.readableBytes)
        }
        try database.apply(transaction)
    }

    private func revert(of transaction: StoreTransaction, in database: any DatabaseStore) throws
        -> StoreTransaction
    {
        var result = StoreTransaction()
        var seen = Set<StoreKey>()
        func restore(_ key: StoreKey) throws {
            guard seen.insert(key).inserted else { return }
            if let old = try database.value(of: key) {
                result.put(key.prefix, key.key, old)
            } else {
                result.erase(key.prefix, key.key)
            }
        }
        for operation in transaction.operations {
            switch operation {
            case .put(let key, _), .erase(let key): try restore(key)
            case .eraseRange(let prefix, let start, let end):
                for key in try database.keys(of: prefix)
                where !StoreKey.precedes(StoreKey(prefix, key), StoreKey(prefix, start))
                    && StoreKey.precedes(StoreKey(prefix, key), StoreKey(prefix, end))
                {
                    try restore(StoreKey(prefix, key))
                }
            case .compact: break
            }
        }
        return result
    }

    fileprivate consuming func finishAfterFailure() throws {
        guard let path, reverts.isEmpty else { return try finish() }
        try FileSystem.remove("\(path).part")
    }

    /// Reverses the order of the file, and prints its path.
    fileprivate consuming func finish() throws {
        guard let path else { return }
        let spooled = try OpenFile(reading: "\(path).part")
        var output = try Output(path: path)
        for range in reverts.reversed() {
            try output.write(spooled.readBuffer(range.count, at: range.lowerBound).readableBytesView)
        }
        try output.finish()
        // The change is durable, so a power loss must not take both the trace and its spool.
        if FileSystem.isRegularFile(path) {
            try FileSystem.sync(path)
            try FileSystem.syncDirectory(FileSystem.parent(of: path))
        }
        try? FileSystem.remove(spooled.path)
        Terminal.note(
            "to undo: monstore-tool \(ShellWord.quoted(storePath)) replay-trace "
                + "\(ShellWord.quoted(path))"
        )
    }
}
