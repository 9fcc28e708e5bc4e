import Foundation

/// A finished run of a program.
package struct ProgramResult: Sendable {
    package let status: Int32
    package let output: Data
    package let errors: Data

    package var text: String { String(decoding: output, as: UTF8.self) }
    package var errorText: String { String(decoding: errors, as: UTF8.self) }
}

/// Runs programs for tests with a timeout, and captures stdout and stderr.
package enum Program {
    package struct TimeOut: Error, CustomStringConvertible {
        package let description: String
    }

    /// The path of one of this package's executables, which are built next to the test program.
    package static func built(_ name: String) -> String {
        let tests = URL(fileURLWithPath: CommandLine.arguments[0]).resolvingSymlinksInPath()
        var directory = tests.deletingLastPathComponent()
        while directory.path != "/" {
            let candidate = directory.appendingPathComponent(name).path
            if FileManager.default.isExecutableFile(atPath: candidate) { return candidate }
            directory.deleteLastPathComponent()
        }
        return name
    }

    /// The path of an installed program, or nil.
    package static func installed(_ name: String) -> String? {
        let directories = (ProcessInfo.processInfo.environment["PATH"] ?? "/usr/bin:/bin").split(
            separator: ":")
        return directories.map { "\($0)/\(name)" }.first { FileManager.default.isExecutableFile(atPath: $0) }
    }

    /// Runs a program to completion.
    /// - Parameter limit: the seconds after which the program is killed and the test fails.
    @discardableResult
    package static func run(
        _ program: String, _ arguments: [String], environment: [String: String] = [:],
        limit: Double = 120
    ) throws -> ProgramResult {
        let process = Process()
        process.executableURL = URL(
            fileURLWithPath: program.contains("/") ? program : installed(program) ?? program)
        process.arguments = arguments
        process.environment = ProcessInfo.processInfo.environment.merging(environment) { $1 }
        process.standardInput = FileHandle.nullDevice
        let files = try TemporaryDirectory()
        let out = try files.file("out")
        let err = try files.file("err")
        // Foundation keeps the process and its handles, and a long test would run out of descriptors.
        defer { for file in [out, err] { try? file.close() } }
        process.standardOutput = out
        process.standardError = err
        try process.start()
        guard let status = process.waitForEnd(seconds: limit) else {
            process.crash()
            throw TimeOut(
                description: "\(program) \(arguments.joined(separator: " ")): no end after \(limit) s")
        }
        return ProgramResult(
            status: status, output: try Data(contentsOf: files.url.appendingPathComponent("out")),
            errors: try Data(contentsOf: files.url.appendingPathComponent("err")))
    }
}

/// A temporary directory that is deleted when this object is released.
package final class TemporaryDirectory: Sendable {
    package let path: String
    package var url: URL { URL(fileURLWithPath: path) }

    package init(in base: String = ProcessInfo.processInfo.environment["TMPDIR"] ?? "/tmp") throws {
        TestLog.writesLinesAtOnce
        path = "\(base)/swift-ceph-mon-\(UUID().uuidString)"
        try FileManager.default.createDirectory(atPath: path, withIntermediateDirectories: true)
    }

    deinit {
        // `KEEP_TEST_FOLDERS=1` keeps logs and stores for inspection.
        guard ProcessInfo.processInfo.environment["KEEP_TEST_FOLDERS"] == nil else { return }
        try? FileManager.default.removeItem(atPath: path)
    }

    package func file(_ name: String) throws -> FileHandle {
        guard FileManager.default.createFile(atPath: "\(path)/\(name)", contents: nil) else {
            throw CocoaError(.fileWriteUnknown)
        }
        return try FileHandle(forWritingTo: url.appendingPathComponent(name))
    }

    /// Copies a file or directory into this directory.
    package func copy(of source: String, as name: String) throws -> String {
        try FileManager.default.copyItem(atPath: source, toPath: "\(path)/\(name)")
        return "\(path)/\(name)"
    }
}

/// The repository's fixtures.
package enum Fixtures {
    package static let directory = Repository.tests.appendingPathComponent("Fixtures").path

    package static func data(_ name: String) throws -> Data {
        try Data(contentsOf: URL(fileURLWithPath: "\(directory)/\(name)"))
    }
}

/// A file's contents, and the `stat` fields that a read could change.
package struct FileState: Equatable {
    package let name: String
    package let bytes: Data
    let times: [Int]
    let mode: UInt32
    let links: UInt64

    /// The state of `path` and of every file and directory below it.
    package static func all(below path: String) throws -> [FileState] {
        let names = [""] + (FileManager.default.subpaths(atPath: path) ?? []).sorted()
        // Take the timestamps first, because reading the contents may change them.
        let stats = try names.map { name -> stat in
            var status = stat()
            guard lstat(name.isEmpty ? path : "\(path)/\(name)", &status) == 0 else {
                throw CocoaError(.fileReadNoSuchFile)
            }
            return status
        }
        return zip(names, stats).map { name, status in
            let times = [status.st_atim, status.st_mtim, status.st_ctim].flatMap { [$0.tv_sec, $0.tv_nsec] }
            let bytes = name.isEmpty ? nil : contents(of: "\(path)/\(name)")
            return FileState(
                name: name, bytes: bytes ?? Data(), times: times, mode: status.st_mode,
                links: UInt64(status.st_nlink))
        }
    }

    /// Reads a file without changing its access time.
    private static func contents(of path: String) -> Data? {
        let withoutAccessTime: Int32 = 0o1000000
        let descriptor = open(path, O_RDONLY | withoutAccessTime)
        guard descriptor >= 0 else { return nil }
        return try? FileHandle(fileDescriptor: descriptor, closeOnDealloc: true).readToEnd()
    }
}
