import DatabaseReader
import LevelDBWriter
import SystemSupport

/// Runs `body`, and converts the errors of the reader, the writer and system calls to ``StoreError``.
package func translated<R: ~Copyable>(_ body: () throws -> R) throws -> R {
    do {
        return try body()
    } catch let error as DatabaseReaderError {
        throw StoreError(error)
    } catch let error as LevelDBWriterError {
        throw StoreError(.inputOutput, error.description, code: error.code)
    } catch let error as SystemError {
        throw StoreError(error)
    }
}

extension StoreError {
    package init(_ error: SystemError) { self.init(.inputOutput, error.description, code: error.code) }

    init(_ error: DatabaseReaderError) {
        let kind: Kind =
            switch error.kind {
            case .notADatabase: .notAStore
            case .missingFile, .corruption: .corruption
            case .unreadable, .changing: .inputOutput
            case .unsupported: .unsupported
            }
        self.init(kind, error.description, code: error.systemError, isFailedRead: error.kind == .unreadable)
    }
}
