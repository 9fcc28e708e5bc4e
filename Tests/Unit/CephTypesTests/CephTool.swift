import CephEncoding
import Foundation
import NIOCore
import TestSupport
import Testing

/// A Ceph program: the installed one (16.2), or another release's in the Debian root that `CEPH_REEF_ROOT` or
/// `CEPH_TENTACLE_ROOT` names.
struct CephTool: Sendable, CustomStringConvertible {
    let release: CephRelease
    private let name: String
    /// The command that runs the program, without its arguments.
    private let command: [String]

    var description: String { "\(name) of \(release)" }

    /// The available releases of a program.
    static func all(named name: String) -> [CephTool] {
        let environment = ProcessInfo.processInfo.environment
        let installed = (environment["PATH"] ?? "").split(separator: ":").map { "\($0)/\(name)" }
            .first { FileManager.default.isExecutableFile(atPath: $0) }
        var tools = installed.map { [CephTool(release: .pacific, name: name, command: [$0])] } ?? []
        for (variable, release) in [("CEPH_REEF_ROOT", CephRelease.reef), ("CEPH_TENTACLE_ROOT", .tentacle)] {
            guard let root = environment[variable] else { continue }
            // Using the root's own loader and libraries avoids the need for chroot.
            let libraries = "\(root)/usr/lib/x86_64-linux-gnu"
            tools.append(
                CephTool(
                    release: release, name: name,
                    command: [
                        "\(libraries)/ld-linux-x86-64.so.2", "--library-path",
                        "\(libraries)/ceph:\(libraries)", "\(root)/usr/bin/\(name)",
                    ]))
        }
        return tools
    }

    /// Runs the program in a directory.
    /// - Returns: its standard output, and its exit status as a shell reports it.
    @discardableResult
    func run(_ arguments: [String], in directory: URL? = nil) throws -> (output: String, status: Int32) {
        let process = Process()
        process.executableURL = URL(fileURLWithPath: command[0])
        process.arguments = command.dropFirst() + arguments
        process.currentDirectoryURL = directory ?? FileManager.default.temporaryDirectory
        let output = Pipe()
        // Foundation keeps the process and its pipe, and the tests would run out of descriptors.
        defer { try? output.fileHandleForReading.close() }
        process.standardOutput = output
        process.standardError = FileHandle.nullDevice
        try process.start()
        let data = output.fileHandleForReading.readDataToEndOfFile()
        let status = try #require(process.waitForEnd())
        return (String(decoding: data, as: UTF8.self), status)
    }
}

/// A temporary directory in which a test runs a program.
struct ToolDirectory {
    let tool: CephTool
    let directory: URL

    init(_ tool: CephTool) throws {
        self.tool = tool
        directory = FileManager.default.temporaryDirectory.appendingPathComponent("ceph-\(UUID().uuidString)")
        try FileManager.default.createDirectory(at: directory, withIntermediateDirectories: true)
    }

    func remove() { try? FileManager.default.removeItem(at: directory) }

    func write(_ bytes: ByteBuffer, to name: String) throws {
        try Data(bytes.readableBytesView).write(to: directory.appendingPathComponent(name))
    }

    func write(_ text: String, to name: String) throws {
        try Data(text.utf8).write(to: directory.appendingPathComponent(name))
    }

    func read(_ name: String) throws -> ByteBuffer {
        ByteBuffer(bytes: try Data(contentsOf: directory.appendingPathComponent(name)))
    }

    @discardableResult
    func run(_ arguments: [String]) throws -> (output: String, status: Int32) {
        try tool.run(arguments, in: directory)
    }
}

/// Ceph's crushtool.
enum CrushTool {
    static let all = CephTool.all(named: "crushtool")
    /// The crushtool of 16.2.
    static let installed = all.first { $0.release == .pacific }
}
