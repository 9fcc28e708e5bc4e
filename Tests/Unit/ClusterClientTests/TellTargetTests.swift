import CephCommands
import CephPlacement
import ClusterClient
import Testing

@Suite struct TellTargetTests {
    private func target(_ line: String) throws -> TellTarget? {
        try TellTarget(command: line.split(separator: " ").map(String.init))
    }

    @Test func `Daemon names and PG ids select their daemons`() throws {
        #expect(try target("tell mon.a version") == .monitor("a"))
        #expect(try target("tell osd.* version") == .osd("*"))
        #expect(try target("tell mds.fs:0 version") == .mds("fs:0"))
        #expect(try target("tell mgr version") == .manager(nil))
        #expect(try target("pg 1.0 query") == .pg(try #require(PGID("1.0"))))
    }

    @Test(arguments: ["status", "pg dump", "tell mon version"])
    func `Other commands go to any monitor`(_ line: String) throws {
        #expect(try target(line) == nil)
    }

    @Test(arguments: ["tell", "tell mon.a", "tell a version", "tell osd.x version", "tell mds version"])
    func `A tell without a valid target and a command is an error`(_ line: String) {
        #expect(throws: CommandError.self) { try target(line) }
    }
}
