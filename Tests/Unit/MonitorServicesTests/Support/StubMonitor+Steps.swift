import CephCluster
import CephEncoding
import CephMessages
import CephPlacement
import NIOCore
import TestClusters
import Testing

@testable import CephCommands
@testable import MonitorServices

extension StubMonitor {
    /// The status of a command that fails, or nil if it succeeds.
    func refusal(_ prefix: String, _ arguments: [String: CommandValue] = [:]) throws -> String? {
        let reply = try ask(prefix, arguments)
        return reply.code == 0 ? nil : reply.status
    }

    func output(_ prefix: String, _ arguments: [String: CommandValue] = [:]) throws -> String {
        String(buffer: try ask(prefix, arguments).output)
    }

    var loggedLines: [String] { steppedEnvironment.clusterLog.map(\.message) }

    func pool(_ name: String) throws -> PGPool {
        try #require(osdMap.pool(named: name).flatMap { osdMap.pools[$0] })
    }

    /// Commits a change of the OSD map that no command would make, such as the state of an old cluster.
    func editOSDMap(_ edit: (OSDMapEditor) -> Void) throws {
        let editor = OSDMapEditor(service: services.osdMaps)
        turn {
            editor.service.changeWithoutRequest {
                edit(editor)
                return true
            }
        }
        try steppedEnvironment.advance(by: .seconds(2))
    }
}

struct OSDMapEditor: OSDMapComponent {
    let service: OSDMapService
}

extension BootedOSDs<StubMonitor> {
    func client() -> Session { session(EntityName(.client, 9), EntityAddressVector()) }

    /// Creates a pool, and reports its PGs as created.
    func createPool(_ name: String, pgs: UInt32 = 4) throws {
        try monitor.run("osd pool create", ["pool": .string(name), "pg_num": .int(Int64(pgs))])
        let pool = try #require(map.pool(named: name))
        try environment.advance(by: .seconds(2))
        for seed in 0..<pgs {
            try tell(MOSDPGCreated(pgid: PGID(pool: pool, seed: seed)), from: osd(0), wait: .zero)
        }
        try environment.advance(by: .seconds(4))
    }

    /// Sends a manager's report on one pool, and waits for the next tick.
    func report(pool: Int32, _ fill: (inout ObjectStatSum) -> Void) throws {
        var digest = PGMapDigest()
        var stat = PoolStat()
        var report = MMonMgrReport()
        fill(&stat.stats.sum)
        digest.poolSum[pool] = stat
        report.data = CephEncoder.encode(digest)
        try tell(report, from: session(EntityName(.mgr, 8), EntityAddressVector()), wait: .seconds(12))
    }
}

extension CommandValue: ExpressibleByIntegerLiteral, ExpressibleByBooleanLiteral {
    public init(integerLiteral number: Int64) { self = .int(number) }
    public init(booleanLiteral value: Bool) { self = .bool(value) }
}
