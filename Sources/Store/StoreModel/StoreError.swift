import SystemPackage
import ToolAdvice

/// The reason why a store could not be opened, read or written, with a hint for the operator.
public struct StoreError: Error, CustomStringConvertible, Sendable {
    /// The classes of failure that a caller may want to distinguish.
    public enum Kind: Sendable {
        /// The path does not exist or does not hold a store.
        case notAStore
        /// The store uses an engine, feature or option that is not supported.
        case unsupported
        /// Another process has the store open for writing.
        case locked
        /// The store's data is corrupt.
        case corruption
        /// A system call failed, for example because of permissions, a full disk or a broken device.
        case inputOutput
    }

    /// The class of failure.
    public let kind: Kind
    /// A sentence for the operator, with the path.
    public let description: String
    /// The `errno` of the system call that has failed; nil if the failure has another cause.
    package let code: Errno?
    /// Whether that system call was a read.
    let isFailedRead: Bool

    /// - Parameters:
    ///   - kind: the class of failure.
    ///   - description: a sentence for the operator.
    public init(_ kind: Kind, _ description: String) {
        self.init(kind, description, code: nil)
    }

    package init(_ kind: Kind, _ description: String, code: Errno?, isFailedRead: Bool = false) {
        self.kind = kind
        self.description = description
        self.code = code
        self.isFailedRead = isFailedRead
    }
}

extension StoreError: ToolFailure {
    package var exitStatus: ExitStatus {
        switch kind {
        case .corruption: .corrupt
        case .notAStore: .noInput
        case .unsupported: .unavailable
        case .inputOutput: .inputOutput
        case .locked: .inUse
        }
    }
}
