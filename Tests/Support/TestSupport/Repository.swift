import Foundation

/// Directories of the checkout that the tests were built from.
public enum Repository {
    /// The directory with `Package.swift`.
    public static let root = tests.deletingLastPathComponent()

    public static let tests = URL(filePath: #filePath)
        .deletingLastPathComponent().deletingLastPathComponent().deletingLastPathComponent()
}
