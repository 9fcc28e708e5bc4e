import CephCluster
import CephCommands
import CephEncoding
import ClusterArchive
import ClusterWatch
import Monitor
import MonitorHarness
import MonitorStore
import NIOCore
import TestClusters
import TestSupport

/// An in-memory cluster with a manual clock, and its archive.
final class FollowedCluster {
    let monitor: Monitor
    let environment: SteppedEnvironment
    let directory: TemporaryDirectory
    let writer: ArchiveWriter

    var path: String { directory.path }
    var now: UTime { environment.now }

    /// - Parameter shared: the writer of another cluster, whose archive this one continues with `copyAll`.
    init(writer shared: ArchiveWriter? = nil) throws {
        (monitor, environment) = try SteppedEnvironment.newCluster()
        directory = try TemporaryDirectory()
        writer = try shared ?? ArchiveWriter(path: directory.path)
        try environment.advance(by: .seconds(5))
        if shared == nil { try copyAll() }
    }

    /// Starts a new segment, as the follower does after the monitors have trimmed commits that it lacks.
    func copyAll() throws {
        let copy = try writer.beginCopy(at: now)
        var everything = StoreTransaction()
        try environment.memory.forEach { prefix, key, value in
            everything.put(String(cephBytes: prefix), String(cephBytes: key), ByteBuffer(bytes: value))
            return true
        }
        try copy.append(everything)
        try writer.finish(copy, version: newest, time: now)
    }

    private var newest: UInt64 {
        get throws { try environment.memory.version("paxos", "last_committed") ?? 0 }
    }

    @discardableResult
    func ask(_ json: String) throws -> CommandReply { try monitor.ask(json: json) }

    func say(_ text: String, channel: String = LogChannel.cluster, level: ClogType = .info) throws {
        monitor.clusterLog(level, channel: channel, text)
        try environment.advance(by: .seconds(2))
    }

    /// Writes the audit log entries for a command's dispatch and, unless it is refused, its completion.
    func audit(_ json: String, of entity: String = "client.nova", isRefused: Bool = false) throws {
        let sender = "from='client.7 10.0.0.5:0/99' entity='\(entity)' "
        try say(sender + "cmd=[\(json)]: dispatch", channel: LogChannel.audit)
        guard !isRefused else { return }
        try say(sender + "cmd='[\(json)]': finished", channel: LogChannel.audit)
    }

    /// Appends the commits since the last call to the archive.
    @discardableResult
    func record() throws -> [Commit] {
        try environment.advance(by: .seconds(2))
        var commits: [(version: UInt64, time: UTime, transaction: StoreTransaction)] = []
        let last = writer.last?.version ?? 0
        for version in last..<(try newest) {
            let version = version + 1
            guard let value = environment.memory.value(of: StoreKey("paxos", "\(version)")) else { continue }
            commits.append((version, now, try ArchivedCommit.transaction(version, value)))
        }
        try writer.append(commits)
        return commits.map { Commit(version: $0.version, time: $0.time, transaction: $0.transaction) }
    }
}
