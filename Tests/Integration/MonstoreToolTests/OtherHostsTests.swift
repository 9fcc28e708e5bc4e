import Foundation
import TestSupport
import Testing

/// Tests `recover` with data on other hosts, and with Kubernetes.
@Suite(.tier(.ceph)) struct OtherHostsTests {
    private let staged: StagedOSDs
    private var directory: String { staged.directory.path }

    init() throws {
        staged = try StagedOSDs()
        try staged.truncate(staged.old, to: 12)
        // Each host is simulated by a directory: the command runs locally on that host's files.
        try staged.install(
            "ssh",
            """
            #!/bin/bash
            [[ -d \(directory)/$1 ]] || { echo "ssh: Could not resolve hostname $1" >&2; exit 255; }
            exec sh -c "${2/ gather / gather --root \(directory)/$1 }"
            """)
    }

    /// A host with a monitor's store and an OSD.
    private func makeHost(_ name: String, osd: Int, epoch: Int) throws {
        _ = try staged.makeOSD(osd, epoch: epoch, in: "\(name)/var/lib/ceph/osd")
        try FileManager.default.createDirectory(
            atPath: "\(directory)/\(name)/var/lib/ceph/mon", withIntermediateDirectories: true)
        let store = "\(name)/var/lib/ceph/mon/ceph-\(name)"
        try staged.truncate(SmallStore.copy(in: staged.directory, as: store), to: 10)
    }

    private func recover(_ arguments: String...) throws -> ProgramResult {
        try staged.run(
            ["recover", "--root", "\(directory)/nowhere", "--into", "\(directory)/ceph-a", staged.old]
                + arguments)
    }

    @Test func `The output of gather has a host's stores, maps and keys`() throws {
        try makeHost("b", osd: 1, epoch: 20)
        let file = "\(directory)/host-b.tar"
        let gathered = try staged.run(["gather", "--root", "\(directory)/b", file])
        #expect(gathered.status == 0, "\(gathered.errorText)")
        #expect(try FileManager.default.attributesOfItem(atPath: file)[.posixPermissions] as? Int == 0o600)
        #expect(try staged.run(["gather", "--root", "\(directory)/b", file]).errorText.contains("exists"))

        let plan = try recover("--dry-run", file)
        #expect(plan.status == 0, "\(plan.errorText)")
        #expect(plan.text.contains("epochs 1 to 20") && plan.text.contains("host-b.tar:/"), "\(plan.text)")
        #expect(
            try FileManager.default.contentsOfDirectory(atPath: directory).allSatisfy {
                !$0.contains(".recover")
            })
    }

    @Test func `Unrelated files in a backup directory are ignored`() throws {
        try makeHost("a", osd: 1, epoch: 20)
        for file in ["var/backups/dpkg.status.0", "root/backup.sh", "root/old-backups/notes"] {
            let path = "\(directory)/a/\(file)"
            try FileManager.default.createDirectory(
                atPath: (path as NSString).deletingLastPathComponent, withIntermediateDirectories: true)
            try "Package: ceph-mon\n".write(toFile: path, atomically: true, encoding: .utf8)
        }
        try "[mon.]\n".write(toFile: "\(directory)/some.keyring", atomically: true, encoding: .utf8)
        let plan = try staged.run([
            "recover", "--root", "\(directory)/a", "--dry-run", "\(directory)/some.keyring",
        ])
        #expect(plan.status == 0 && plan.text.contains("epochs 1 to 20"), "\(plan.text) \(plan.errorText)")
    }

    @Test func `gather takes nothing from a host whose OSDs are running`() throws {
        let osd = try staged.makeOSD(1, epoch: 20, in: "b/var/lib/ceph/osd")
        let lock = open("\(osd)/fsid", O_RDWR | O_CREAT | O_CLOEXEC, 0o600)
        defer { close(lock) }
        var whole = flock()
        whole.l_type = Int16(F_WRLCK)
        #expect(fcntl(lock, F_SETLK, &whole) == 0)
        let result = try staged.run(["gather", "--root", "\(directory)/b", "\(directory)/host-b.tar"])
        #expect(
            result.status == 75 && result.errorText.contains("osd.1 must be stopped"), "\(result.errorText)")
        #expect(!FileManager.default.fileExists(atPath: "\(directory)/host-b.tar"))
    }

    @Test func `recover queries hosts over ssh, and leaves no files on them`() throws {
        _ = try staged.makeOSD(1, epoch: 20, in: "b/var/lib/ceph/osd")
        _ = try staged.makeOSD(2, epoch: 19, in: "c/var/lib/ceph/osd")
        func copies() throws -> [String] {
            try FileManager.default.contentsOfDirectory(atPath: "/var/tmp").filter {
                $0.hasPrefix("monstore-tool.")
            }
        }
        let before = try copies()
        let plan = try recover("--dry-run", "--hosts", "c", "b")
        #expect(plan.status == 0, "\(plan.errorText)")
        #expect(plan.text.contains("epochs 1 to 20"), "\(plan.text)")
        #expect(try copies() == before)

        let missing = try recover("--dry-run", "--hosts", "b", "gone")
        #expect(
            missing.status == 69 && missing.errorText.contains("cannot collect from gone"),
            "\(missing.errorText)")
    }

    @Test(.enabled(if: NetworkLab.isPossible, "network namespaces need root"))
    func `With kubectl, Rook's settings are updated and the monitor starts`()
        throws
    {
        let port = try (CephMonitor.freePort(), CephMonitor.freePort())
        let log = "\(directory)/kubectl.log"
        try staged.install(
            "kubectl",
            """
            #!/bin/bash
            echo "$*" >> \(log)
            case "$*" in
              *get\\ secret*) printf 062ada58-4365-4029-9b20-10746b4db03b | base64 ;;
              *rollout*)
                \(Program.built("swift-ceph-mon")) -i a --mon-data \(directory)/ceph-a -f > \(directory)/log 2>&1 &
                echo $! > \(directory)/pid ;;
            esac
            """)
        defer {
            let pid = (try? String(contentsOfFile: "\(directory)/pid", encoding: .utf8))?
                .trimmingCharacters(in: .whitespacesAndNewlines)
            if let pid = pid.flatMap({ Int32($0) }) { kill(pid, SIGKILL) }
        }
        // Hide the files of any real cluster on this machine.
        let hidden = "mount -t tmpfs none /var/lib && mount -t tmpfs none /etc/ceph; exec \"$@\""
        let path = "PATH=\(directory)/bin:\(ProcessInfo.processInfo.environment["PATH"] ?? "/usr/bin:/bin")"
        let result = try Program.run(
            "unshare",
            [
                "--mount", "sh", "-c", hidden, "sh", "env", path, Tool.path, "recover", "--for", "rook",
                "--into",
                "\(directory)/ceph-a", "--members", "a=[v2:127.0.0.1:\(port.0),v1:127.0.0.1:\(port.1)]",
                "--yes",
                "--without-newer-maps", staged.old,
            ])
        #expect(result.status == 0, "\(result.text) \(result.errorText)")
        #expect(result.text.contains("mon.a has a quorum"), "\(result.text)")
        #expect(!result.text.contains("HEALTH_"), "no OSD has reported yet")
        let calls = try String(contentsOfFile: log, encoding: .utf8).split(separator: "\n").dropFirst()
        #expect(calls.first?.contains("rook-ceph-operator --replicas=0") == true, "\(calls)")
        #expect(calls.last?.contains("rollout restart deployment rook-ceph-mon-a") == true, "\(calls)")
        let next = result.text.split(separator: "next:").last ?? ""
        #expect(next.contains("operator --replicas=1") && !next.contains("operator --replicas=0"), "\(next)")
        #expect(next.contains("rook-ceph-mds") && next.contains("restart every client"), "\(next)")
    }
}
