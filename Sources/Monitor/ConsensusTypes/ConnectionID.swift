/// Identifies a connection. Numbers are never used again.
package struct ConnectionID: Hashable, Sendable {
    package let rawValue: UInt64
    package init(_ rawValue: UInt64) { self.rawValue = rawValue }
}
