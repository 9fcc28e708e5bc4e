import Foundation

/// A `monctl follow` process. It is killed when this object is released.
package final class FollowingProcess {
    package let archive: String
    private let cluster: OwnCluster
    private let options: [String]
    /// Nil after ``kill()``.
    package private(set) var process: Process?

    package init(_ cluster: OwnCluster, options: [String] = []) throws {
        (self.cluster, self.options) = (cluster, options)
        archive = "\(cluster.directory.path)/archive"
        try start()
    }

    deinit { kill() }

    package func start() throws {
        let process = Process()
        process.executableURL = URL(fileURLWithPath: Program.built("monctl"))
        process.arguments = ["-c", cluster.configuration, "follow", archive] + options
        process.standardInput = FileHandle.nullDevice
        process.standardOutput = FileHandle.nullDevice
        process.standardError = try cluster.directory.file("follow-\(UUID().uuidString).err")
        try process.start()
        self.process = process
    }

    /// Sends SIGKILL, and waits for the exit.
    package func kill() {
        guard let process else { return }
        process.crash()
        self.process = nil
    }

    /// The standard error of all runs so far.
    package var messages: String {
        let names = (try? FileManager.default.contentsOfDirectory(atPath: cluster.directory.path)) ?? []
        return names.filter { $0.hasPrefix("follow-") }.map {
            (try? String(contentsOfFile: "\(cluster.directory.path)/\($0)", encoding: .utf8)) ?? ""
        }.joined()
    }
}
