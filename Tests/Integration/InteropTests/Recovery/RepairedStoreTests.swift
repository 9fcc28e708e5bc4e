import Consensus
import Foundation
import TestSupport
import Testing

/// Starts a real `ceph-mon` on stores that were corrupted and repaired.
@Suite(.tier(.ceph), .enabled(if: CephMonitor.isInstalled, "Ceph's programs are not installed"), .serialized)
struct RepairedStoreTests {
    private let directory: TemporaryDirectory
    private let store: String

    init() throws {
        directory = try TemporaryDirectory()
        store = try directory.copy(of: "\(Fixtures.directory)/stores/small", as: "mon")
    }

    private func tool(_ arguments: String...) throws -> ProgramResult {
        try Program.run(Program.built("monstore-tool"), [store] + arguments)
    }

    /// Repairs the store, has a monitor commit to it, and checks the result.
    private func expectWorks() throws {
        #expect(try tool("check").status == 65)
        let repair = try tool("repair")
        #expect(repair.status == 0, "\(repair.text)\(repair.errorText)")
        let repaired = store + ".repaired"
        let monitor = try CephMonitor(dataDirectory: repaired)
        #expect(try monitor.ceph("config-key", "set", "after", "repair").status == 0)
        #expect(try monitor.ceph("osd", "set", "noout").status == 0)
        #expect(try monitor.ceph("osd", "dump", "7").text.hasPrefix("epoch 7\n"))
        monitor.stop()
        let after = try Program.run(Program.built("monstore-tool"), [repaired, "check"])
        #expect(after.status == 0, "\(after.text)")
    }

    @Test func `A store works after repair of missing Paxos values at the end and in the middle of the log`()
        throws
    {
        for version in ["30", "58", "59"] { _ = try tool("rm", "paxos", version, "--no-undo") }
        try expectWorks()
    }

    @Test func `A store works after repair of missing OSD maps, incrementals, counters and magic`() throws {
        _ = try tool("rm", "monitor", "magic", "--no-undo")
        for key in ["full_7", "full_8", "full_20", "5", "full_latest"] {
            _ = try tool("rm", "osdmap", key, "--no-undo")
        }
        _ = try tool("set", "osdmap", "last_committed", "ver", "900", "--no-undo")
        _ = try tool("set", "paxos", "last_committed", "ver", "12", "--no-undo")
        try expectWorks()
    }
}
