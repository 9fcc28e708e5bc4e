/// An operation that failed in the cluster: a timeout, a lost connection or a rejected command.
package struct ClientError: Error, CustomStringConvertible {
    package let description: String
}

/// A request that is malformed or does not fit the cluster. Repeating it unchanged cannot succeed.
package struct InvalidRequest: Error, CustomStringConvertible {
    package let description: String

    package init(_ description: String) { self.description = description }
}
