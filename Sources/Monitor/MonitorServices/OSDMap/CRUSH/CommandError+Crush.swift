import CephCommands
import CephPlacement

/// Ends a CRUSH edit with a reply and no change.
struct CrushUnchanged: Error {
    let status: String
}

extension CommandError {
    init(_ error: CrushEditError) {
        let number: ErrorNumber =
            switch error.code {
            case .exists: .exists
            case .notFound: .noEntry
            case .invalid: .invalid
            case .busy: .busy
            case .notEmpty: .notEmpty
            case .outOfRange: error.reason.hasSuffix(CrushEditError.noSpace) ? .noSpace : .outOfRange
            case .loop: .tooManyLinks
            case .overflow: .overflow
            }
        self.init(number, error.reason)
    }

    init(erasureCode error: ErasureCodeError) {
        if error.description.isEmpty, let number = ErrorNumber(rawValue: error.errno) {
            self = .plain(number)
        } else {
            self.init(code: -error.errno, error.description)
        }
    }

    /// Converts a CRUSH error to a command error that has only the text of its errno.
    static func number(_ error: CrushEditError) -> CommandError {
        .plain(ErrorNumber(rawValue: -CommandError(error).code) ?? .invalid)
    }
}

/// Runs `body`, and turns errors of `CrushMap` into replies without text: Ceph prints the number alone.
func withPlainCrushErrors<R>(_ body: () throws -> R) throws -> R {
    do {
        return try body()
    } catch let error as CrushEditError {
        throw CommandError.number(error)
    }
}

/// Runs `body`, and turns errors of `CrushMap` into replies with the text that `status` builds.
func withCrushErrors<R>(_ status: (CommandError) -> String, _ body: () throws -> R) throws -> R {
    do {
        return try body()
    } catch let error as CrushEditError {
        let plain = CommandError.number(error)
        throw CommandError(ErrorNumber(rawValue: -plain.code) ?? .invalid, status(plain))
    }
}
