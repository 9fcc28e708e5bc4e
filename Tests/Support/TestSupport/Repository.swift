import Foundation

/// Directories of the checkout that the tests were built from.
package enum Repository {
    /// The directory with `Package.swift`.
    package static let root = tests.deletingLastPathComponent()

    package static let tests = URL(filePath: #filePath)
        .deletingLastPathComponent().deletingLastPathComponent().deletingLastPathComponent()

    /// The clients, servers and stand-ins that tests start.
    package static let scripts = tests.path + "/Support/Scripts"
}
