import Foundation
import TestSupport
import Testing

/// Compares `monctl tell` and `monctl daemon` with the same commands of `ceph`.
@Suite(.tier(.ceph), .enabled(if: CephMonitor.isInstalled, "Ceph's programs are not installed"), .serialized)
struct TellTests {
    @Test func `a monitor gives monctl the same replies as ceph`() throws {
        let cluster = try OwnCluster(["a", "b"])
        for words in [
            ["tell", "mon.b", "config", "get", "debug_mon"], ["tell", "mon.0", "version"],
            ["tell", "mon.*", "config", "help", "mon_host"], ["tell", "mon", "mon", "stat"],
            ["tell", "mon.a", "injectargs", "--debug_mon=3"],
            ["daemon", "mon.b", "config", "get", "mon_host"],
            ["daemon", cluster.socket("a"), "version", "-f", "json"],
        ] {
            let theirs = try cluster.ceph(words)
            let ours = try Program.run(Program.built("monctl"), ["-c", cluster.configuration] + words)
            #expect(ours.status == theirs.status, "\(words): \(ours.errorText)")
            // Line endings may differ if several monitors reply.
            #expect(Self.lines(ours) == Self.lines(theirs), "\(words)")
        }
    }

    @Test func `a monitor without a quorum replies on its admin socket`() throws {
        let cluster = try OwnCluster(["a", "b"])
        cluster.stop("b")
        let answer = try Program.run(
            Program.built("monctl"), ["-c", cluster.configuration, "daemon", "mon.a", "mon_status"])
        #expect(answer.text.contains("\"name\": \"a\""), "\(answer.errorText)")
    }

    @Test func `the audit log records tell commands`() throws {
        let cluster = try OwnCluster(["a"])
        let answer = try cluster.ceph(["daemon", "mon.a", "sync_force"])
        #expect((answer.text + answer.errorText).contains("are you SURE?"))
        let line = "from='admin socket' entity='admin socket' cmd='sync_force' args=["
        var (timeout, log) = (Timeout(60), "")
        while !log.contains(line), !timeout.isOver() {
            log = try cluster.ceph(["log", "last", "20", "info", "audit"]).text
        }
        #expect(log.contains(line), "\(log)")
    }

    private static func lines(_ result: ProgramResult) -> [String] {
        (result.text + result.errorText).split(separator: "\n").map(String.init)
    }
}
