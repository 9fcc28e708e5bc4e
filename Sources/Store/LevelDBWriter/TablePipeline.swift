import ByteText
import Dispatch
import Synchronization

/// Compresses and writes tables, several at a time, while the next ones are filled.
final class TablePipeline: Sendable {
    private struct State {
        var tables: [NewTable] = []
        var failure: (any Error)?
    }

    /// The number of tables in flight, which bounds memory use regardless of the store's size. More tables
    /// than CPU cores are useful, because some of them wait for the disk.
    private static let depth = 3

    private let directory: DurableDirectory
    private let compresses: Bool
    private let state = Mutex(State())
    private let queue = DispatchQueue(label: "tables", attributes: .concurrent)
    private let slots = DispatchSemaphore(value: TablePipeline.depth)
    private let running = DispatchGroup()

    init(directory: DurableDirectory, compresses: Bool) {
        self.directory = directory
        self.compresses = compresses
    }

    static func name(of number: UInt64) -> String { "\(String(padded: number)).ldb" }

    /// Queues a table for compression and writing. Blocks while too many tables are in flight.
    func write(_ contents: TableContents, number: UInt64) throws {
        slots.wait()
        if let failure = state.withLock({ $0.failure }) {
            slots.signal()
            throw failure
        }
        queue.async(group: running) { [self] in
            defer { slots.signal() }
            let result = Result { try encodeAndWrite(contents, number: number) }
            state.withLock { state in
                switch result {
                case .success(let table): state.tables.append(table)
                case .failure(let error): state.failure = error
                }
            }
        }
    }

    private func encodeAndWrite(_ contents: TableContents, number: UInt64) throws -> NewTable {
        let bytes = TableEncoder.encode(contents, compresses: compresses)
        try directory.write(bytes, to: Self.name(of: number))
        return NewTable(
            number: number, size: bytes.count, smallest: contents.smallest, largest: contents.largest)
    }

    /// Waits for all queued tables.
    /// - Returns: all tables, in order of their numbers.
    func finish() throws -> [NewTable] {
        running.wait()
        return try state.withLock { state in
            if let failure = state.failure { throw failure }
            return state.tables.sorted { $0.number < $1.number }
        }
    }

    /// Waits for all queued tables, and ignores their results.
    func abandon() { running.wait() }
}

extension String {
    /// Formats a file number, zero-padded to at least six digits.
    init(padded number: UInt64) {
        self.init(zeroPadded: number, width: 6)
    }
}
