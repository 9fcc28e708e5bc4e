/// The reason why a value is invalid for an option. The text is empty where Ceph has none, as for addresses
/// and UUIDs.
public struct ConfigValueError: Error, Hashable, Sendable, CustomStringConvertible {
    /// Ceph's error number (`EINVAL`, `ERANGE`), positive.
    public let code: Int32
    public let description: String

    public init(_ description: String, code: Int32 = 22) {
        self.description = description
        self.code = code
    }

    /// Returns a parsed number, or throws the parser's error text as a value error.
    static func checking<Number>(_ number: @autoclosure () throws -> Number) throws(ConfigValueError)
        -> Number
    {
        do {
            return try number()
        } catch {
            throw ConfigValueError("\(error)")
        }
    }
}
