import Foundation
import TestSupport
import Testing

/// `monctl plan` against a ceph-mon of 20.2 without a manager, for commands that depend on more than the maps.
@Suite(
    .tier(.ceph),
    .enabled(if: CephRoot.tentacle != nil, "no Debian root with Ceph 20.2 in CEPH_TENTACLE_ROOT"))
struct PlanInputTests {
    private let cluster: OwnCluster

    init() throws {
        cluster = try OwnCluster(
            originals: ["a"], root: .tentacle, engine: "rocksdb",
            options: "mon_allow_pool_delete = true\npaxos_propose_interval = 0.05")
    }

    private func monctl(_ line: String) throws -> ProgramResult {
        let words = line.split(separator: " ").map(String.init)
        return try Program.run(Program.built("monctl"), ["-c", cluster.configuration] + words)
    }

    @Test func `no command that the monitor accepts is refused`() throws {
        for line in ["osd pool create p 1", "auth add client.x", "auth get-or-create-pending client.x"] {
            try #require(try monctl(line).status == 0, "\(line)")
        }
        for (line, verdict, text) in [
            ("osd pool rm p p --yes-i-really-really-mean-it", "not judged", "mon_allow_pool_delete"),
            ("auth commit-pending client.x", "accepted", "KEY_REPLACED"),
            ("auth rotate mon.", "accepted", "KEY_REPLACED"),
            ("auth rm mon.", "accepted", "KEY_DELETED"),
        ] {
            let plan = try monctl("plan \(line)")
            #expect(plan.status == 2, "\(plan.text)\(plan.errorText)")
            #expect(plan.text.contains("\n\(verdict): \(line)"), "\(plan.text)")
            #expect(plan.text.contains(text), "\(plan.text)")
            #expect(try monctl(line).status == 0, "\(line)")
        }
    }
}
