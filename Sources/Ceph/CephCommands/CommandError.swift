import NIOCore

/// The error with which a command is rejected.
package struct CommandError: Error, Equatable, CustomStringConvertible {
    /// The reply's result: negative, `-22` for EINVAL.
    package let code: Int32
    /// The reply's status text.
    package let status: String
    /// Output that is sent despite the error; usually empty.
    package var output = ByteBuffer()

    package init(code: Int32, status: String) {
        self.code = code
        self.status = status
    }

    /// For refusals to which Ceph's OSD map service adds no text of its own.
    package static let silent = CommandError(.invalid, "(22) Invalid argument")

    package static let obsolete = CommandError(
        .notSupported, "command is obsolete; please check usage and/or man page")

    /// An error whose text is only the number and its `strerror` message, as in Ceph's `cpp_strerror`.
    package static func plain(_ number: ErrorNumber) -> CommandError {
        CommandError(number, "(\(number.rawValue)) \(number.words)")
    }

    /// The symbolic name, such as `EINVAL`; the number if ``ErrorNumber`` has no name for it.
    package var name: String { ErrorNumber(rawValue: -code)?.symbol ?? "\(-code)" }

    package init(_ number: ErrorNumber, _ status: String) {
        self.init(code: -number.rawValue, status)
    }

    /// - Parameter code: a negative error number, which ``ErrorNumber`` need not have a case for.
    package init(code: Int32, _ status: String) {
        self.code = code
        self.status = status
    }

    package var description: String { "\(status) (\(code))" }
}

/// Linux's error numbers. The wire protocol uses them on every system.
package enum ErrorNumber: Int32, Sendable {
    case operationNotPermitted = 1
    case noEntry = 2
    case input = 5
    case noDevice = 6
    case argumentListTooLong = 7
    case badFile = 9
    case again = 11
    case noMemory = 12
    case accessDenied = 13
    case busy = 16
    case exists = 17
    case notDirectory = 20
    case invalid = 22
    case fileTooLarge = 27
    case noSpace = 28
    case outOfRange = 34
    case nameTooLong = 36
    case notEmpty = 39
    case notImplemented = 38
    case tooManyLinks = 40
    case noData = 61
    case overflow = 75
    case notSupported = 95
    case timedOut = 110
    case inProgress = 115
    case stale = 116
    case quotaExceeded = 122

    /// The name in `errno.h`.
    package var symbol: String {
        switch self {
        case .operationNotPermitted: "EPERM"
        case .noEntry: "ENOENT"
        case .input: "EIO"
        case .noDevice: "ENXIO"
        case .argumentListTooLong: "E2BIG"
        case .badFile: "EBADF"
        case .again: "EAGAIN"
        case .noMemory: "ENOMEM"
        case .accessDenied: "EACCES"
        case .busy: "EBUSY"
        case .exists: "EEXIST"
        case .invalid: "EINVAL"
        case .fileTooLarge: "EFBIG"
        case .noSpace: "ENOSPC"
        case .outOfRange: "ERANGE"
        case .nameTooLong: "ENAMETOOLONG"
        case .notEmpty: "ENOTEMPTY"
        case .notDirectory: "ENOTDIR"
        case .notImplemented: "ENOSYS"
        case .tooManyLinks: "ELOOP"
        case .noData: "ENODATA"
        case .overflow: "EOVERFLOW"
        case .notSupported: "EOPNOTSUPP"
        case .timedOut: "ETIMEDOUT"
        case .inProgress: "EINPROGRESS"
        case .stale: "ESTALE"
        case .quotaExceeded: "EDQUOT"
        }
    }

    /// The text of `strerror`.
    var words: String {
        switch self {
        case .operationNotPermitted: "Operation not permitted"
        case .noEntry: "No such file or directory"
        case .input: "Input/output error"
        case .noDevice: "No such device or address"
        case .accessDenied: "Permission denied"
        case .busy: "Device or resource busy"
        case .exists: "File exists"
        case .invalid: "Invalid argument"
        case .outOfRange: "Numerical result out of range"
        case .notEmpty: "Directory not empty"
        case .notDirectory: "Not a directory"
        case .tooManyLinks: "Too many levels of symbolic links"
        case .overflow: "Value too large for defined data type"
        case .notSupported: "Operation not supported"
        case .again: "Resource temporarily unavailable"
        default: "Error \(rawValue)"
        }
    }
}
