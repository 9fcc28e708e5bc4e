import Foundation
import TestSupport
import Testing

/// Runs the built `monstore-tool`.
enum Tool {
    static let path = Program.built("monstore-tool")

    @discardableResult
    static func run(_ arguments: String..., limit: Double = 60) throws -> ProgramResult {
        try Program.run(path, arguments, limit: limit)
    }

    static func run(_ arguments: [String]) throws -> ProgramResult { try Program.run(path, arguments) }

    static func succeed(_ arguments: [String]) throws {
        let result = try run(arguments)
        try #require(result.status == 0, "\(result.errorText)")
    }

    static func checksums(_ store: String) throws -> Data {
        let result = try run([store, "list-crc"])
        try #require(result.status == 0, "\(result.errorText)")
        return result.output
    }
}

/// The small store that ceph-mon created, and the recorded output of Ceph's tools for it.
enum SmallStore {
    static let path = "\(Fixtures.directory)/stores/small"

    static func expected(_ name: String) throws -> Data { try Fixtures.data("stores/small.expected/\(name)") }

    /// A copy that may be changed.
    static func copy(in directory: TemporaryDirectory, as name: String = "mon") throws -> String {
        try directory.copy(of: path, as: name)
    }
}
