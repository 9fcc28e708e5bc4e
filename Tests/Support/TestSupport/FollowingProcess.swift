import Foundation

/// `monctl follow` as a process of its own. It ends when nothing refers to it any more.
public final class FollowingProcess {
    public let archive: String
    private let cluster: OwnCluster
    private let options: [String]
    private var process: Process?

    public init(_ cluster: OwnCluster, options: [String] = []) throws {
        (self.cluster, self.options) = (cluster, options)
        archive = "\(cluster.folder.path)/archive"
        try start()
    }

    deinit { kill() }

    public func start() throws {
        let process = Process()
        process.executableURL = URL(fileURLWithPath: Program.built("monctl"))
        process.arguments = ["-c", cluster.configuration, "follow", archive] + options
        process.standardInput = FileHandle.nullDevice
        process.standardOutput = FileHandle.nullDevice
        process.standardError = try cluster.folder.file("follow-\(UUID().uuidString).err")
        try process.start()
        self.process = process
    }

    /// Kills it as a power failure of its process would.
    public func kill() {
        guard let process else { return }
        process.crash()
        self.process = nil
    }

    /// Everything that it has said.
    public var messages: String {
        let names = (try? FileManager.default.contentsOfDirectory(atPath: cluster.folder.path)) ?? []
        return names.filter { $0.hasPrefix("follow-") }.map {
            (try? String(contentsOfFile: "\(cluster.folder.path)/\($0)", encoding: .utf8)) ?? ""
        }.joined()
    }
}
