/// An error that says which field of which record could not be read, at which byte, and why.
///
/// The path is built as the error propagates (each enclosing ``CephDecoder/decode(_:as:)`` prepends its
/// field), so successful decoding pays nothing for it.
public struct CephDecodingError: Error, Equatable, Sendable {
    /// The field names, outermost first: `osdmap`, `pools`, `[3]`, `snaps`.
    public private(set) var path: [String]
    /// Bytes from the start of the outermost buffer.
    public let offset: Int
    /// The expected contents, or what is wrong with the actual contents.
    public let reason: String

    /// - Parameters:
    ///   - offset: bytes from the start of the outermost buffer.
    ///   - reason: the expected contents.
    ///   - path: field names, outermost first.
    public init(offset: Int, reason: String, path: [String] = []) {
        self.offset = offset
        self.reason = reason
        self.path = path
    }

    /// Returns the error with `component` prepended to its path.
    public func within(_ component: String) -> CephDecodingError {
        guard !component.isEmpty else { return self }
        return CephDecodingError(offset: offset, reason: reason, path: [component] + path)
    }
}

extension CephDecodingError: CustomStringConvertible {
    public var description: String {
        var field = ""
        for component in path {
            if !field.isEmpty && !component.hasPrefix("[") { field += "." }
            field += component
        }
        let place = "at byte \(offset): \(reason)"
        return field.isEmpty ? place : "\(field): \(place)"
    }
}
