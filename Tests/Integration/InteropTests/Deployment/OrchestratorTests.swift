import Foundation
import NIOConcurrencyHelpers
import TestSupport
import Testing

/// Whether this process may mount file systems. Containers often deny that even to root.
private let canMount: Bool = {
    let mount = ["-m", "--propagation", "private", "mount", "-t", "tmpfs", "tmpfs", "/mnt"]
    return geteuid() == 0 && (try? Program.run("unshare", mount))?.status == 0
}()

/// Runs the daemon with the command lines and paths that Rook and cephadm use for `ceph-mon`.
@Suite(
    .tier(.ceph),
    .enabled(
        if: CephMonitor.isInstalled && canMount, "Ceph's programs are not installed, or mounts need root"),
    .serialized)
struct OrchestratorTests {
    /// The results of running a monitor with an orchestrator's command lines.
    private struct Run {
        let directory: TemporaryDirectory

        init(_ program: String, _ orchestrator: String) throws {
            directory = try TemporaryDirectory()
            let port = try Self.freePair()
            let words = ["-m", "--propagation", "private", "\(Repository.scripts)/start-as-orchestrator"]
            let result = try Program.run(
                "unshare", words + [program, directory.path, "\(port)", orchestrator])
            try #require(result.status == 0, "\(result.errorText)")
        }

        /// ceph-mon writes a line of the cluster log to stderr in pieces, so its log thread sometimes writes into that
        /// line. Such a run cannot show the format of either line, and is repeated.
        static func ofCephMonitor(_ orchestrator: String) throws -> Run {
            for _ in 0..<10 {
                let run = try Run("/usr/bin/ceph-mon", orchestrator)
                let log = try run.text("run.err")
                if log.range(of: ".debug [0-9]{4}-", options: .regularExpression) == nil { return run }
            }
            throw OwnCluster.Failure(description: "ceph-mon has mixed up its log lines in ten runs")
        }

        /// Finds two consecutive free ports, and returns the first.
        private static func freePair() throws -> UInt16 {
            for _ in 0..<100 {
                let port = try CephMonitor.freePort()
                if port < .max, CephMonitor.isFree(port + 1) { return port }
            }
            throw OwnCluster.Failure(description: "no two free ports")
        }

        func text(_ name: String) throws -> String {
            try String(contentsOfFile: "\(directory.path)/\(name)", encoding: .utf8)
        }
    }

    /// Compares two lists of files with their owners. The only additions are the files of self-repair, which must belong to
    /// the owner of the keyring. The monmap is saved in the background, so its copy may be absent or under a temporary name.
    private func expectSameFiles(_ own: String, asCephs original: String) throws {
        let (found, expected) = (Set(own.split(separator: "\n")), Set(original.split(separator: "\n")))
        let directory = "/var/lib/ceph/mon/ceph-a"
        let keyring = try #require(expected.first { $0.hasPrefix("\(directory)/keyring ") })
        let added = ["store_synced", "monmap_copy", "monmap_copy.new"].map {
            keyring.replacing("keyring", with: $0)
        }
        #expect(found.subtracting(added) == expected)
        #expect(found.contains(added[0]))
    }

    @Test(arguments: ["rook", "cephadm"])
    func `the daemon behaves like ceph-mon with an orchestrator's command lines`(_ orchestrator: String)
        throws
    {
        let original = try Run.ofCephMonitor(orchestrator)
        let own = try Run(Program.built("swift-ceph-mon"), orchestrator)
        for name in ["codes", "made", "owner", "status.out", "run.out", "mkfs.out"] {
            #expect(try own.text(name) == original.text(name), "\(name)")
        }
        for name in ["running", "ended"] { try expectSameFiles(own.text(name), asCephs: original.text(name)) }
        #expect(try own.text("codes").split(separator: "\n").allSatisfy { $0.hasSuffix(" 0") })
        #expect(try own.text("owner").contains("Uid:\t0") == false)
        let lines = [
            "debug [^ ]+ [0-9a-f]+  0 ceph version [0-9.]+ .*, process [a-z-]+, pid [0-9]+",
            "debug [^ ]+ [0-9a-f]+  0 starting mon.a rank 0 at public addrs .* at bind addrs .* mon_data "
                + "/var/lib/ceph/mon/ceph-a fsid 01234567-89ab-cdef-0123-456789abcdef",
            "debug [^ ]+ [0-9a-f]+  0 log_channel\\(cluster\\) log \\[INF\\] : mon.a is new leader, mons a in quorum",
            "cluster [^ ]+ mon.a \\(mon.0\\) [0-9]+ : cluster \\[INF\\] mon.a is new leader, mons a in quorum",
            "debug [^ ]+ [0-9a-f]+ -1 received  signal: Hangup",
            "debug [^ ]+ [0-9a-f]+ -1 received  signal: Terminated",
        ]
        for (program, run) in [("ceph-mon", original), ("ours", own)] {
            let log = try run.text("run.err")
            for line in lines {
                let isThere = log.range(of: "(^|\n)\(line)", options: .regularExpression) != nil
                #expect(isThere, "\(program) does not say \(line)")
            }
        }
    }

    /// The tools and guides that have their own procedures to start, add, move and remove monitors.
    private static let people = [
        "manual", "standalone tests", "Rook", "cephadm", "Proxmox", "MicroCeph", "ceph-ansible", "DNS",
    ]

    /// Each procedure runs in its own isolated host, and is idle half of the time. The calls block, so Swift tasks would run
    /// only one procedure per core.
    private static func walk(_ release: String, _ root: String?) throws -> [String: ProgramResult] {
        let program = "\(Repository.root.path)/tools/verify/orchestrators/run-ways"
        let environment = root.map { ["CEPH_ROOT": $0] } ?? [:]
        let results = NIOLockedValueBox<[String: Result<ProgramResult, any Error>]>([:])
        let queue = OperationQueue()
        queue.maxConcurrentOperationCount = 4
        for who in people {
            queue.addOperation {
                let words = [Program.built("swift-ceph-mon"), release, who]
                let result = Result { try Program.run(program, words, environment: environment, limit: 240) }
                results.withLockedValue { $0[who] = result }
            }
        }
        queue.waitUntilAllOperationsAreFinished()
        return try results.withLockedValue { $0 }.mapValues { try $0.get() }
    }

    @Test func `monitors start, join, move and leave with the procedures of common tools and guides`() throws
    {
        let steps = try String(
            contentsOfFile: "\(Repository.root.path)/tools/verify/orchestrators/ways", encoding: .utf8
        )
        .split(separator: "\n").filter { $0.hasPrefix("== ") }.map { String($0.dropFirst(3)) }
        #expect(Set(steps.map { String($0.prefix { $0 != ":" }) }) == Set(Self.people))
        let releases: [(String, String?)] = [("pacific", nil)] + CephRoot.all.map { ($0.release, $0.path) }
        for (release, root) in releases {
            for (who, result) in try Self.walk(release, root) {
                let wanted = steps.filter { $0.hasPrefix("\(who):") }
                #expect(
                    result.text.split(separator: "\n").map(String.init) == wanted,
                    "\(release): \(result.errorText)")
            }
        }
    }
}
