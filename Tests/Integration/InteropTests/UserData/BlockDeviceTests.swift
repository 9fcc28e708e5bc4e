import Foundation
import TestSupport
import Testing

/// Runs `rbd` and `rados` of each available release, with the capabilities that OpenStack and Kubernetes give
/// their clients.
@Suite(
    .tier(.all), .enabled(if: OwnCluster.hasDaemons, "Ceph's daemons are not installed"),
    .serialized)
struct BlockDeviceTests {
    private static var roots: [CephRoot?] { [nil] + CephRoot.all.map(Optional.some) }

    private func client(_ cluster: OwnCluster, _ name: String, osd: String) throws -> [String] {
        let keyring = "\(cluster.directory.path)/\(name)"
        let made = try cluster.ceph(
            "auth", "get-or-create", "client.\(name)", "mon", "profile rbd", "osd", osd, "-o", keyring)
        #expect(made.status == 0, "\(made.errorText)")
        return ["-c", cluster.configuration, "-n", "client.\(name)", "-k", keyring]
    }

    @Test func `images are created, cloned and removed, and other tenants' images are protected`() throws {
        let cluster = try OwnCluster(options: OwnCluster.daemonOptions)
        for name in ["mgr.x", "osd.0", "osd.1"] { try cluster.startDaemon(name) }
        try cluster.wait(["osd", "stat", "-f", "json"]) { $0.contains("\"num_up_osds\":2") }
        for pool in ["volumes", "images"] {
            #expect(try cluster.ceph("osd", "pool", "create", pool, "8").status == 0)
            #expect(try cluster.ceph("osd", "pool", "application", "enable", pool, "rbd").status == 0)
        }
        let user = try client(cluster, "user", osd: "profile rbd pool=volumes")
        let reader = try client(cluster, "reader", osd: "profile rbd-read-only pool=volumes")
        for (number, root) in Self.roots.enumerated() {
            func run(_ program: String, _ arguments: [String], _ more: String...) throws -> ProgramResult {
                let words = [program] + arguments + more
                if let root { return try root.run(words) }
                return try Program.run(words[0], Array(words.dropFirst()), limit: 60)
            }
            let image = "volumes/disk\(number)"
            for words in [
                ["create", "--size", "8", image], ["snap", "create", "\(image)@s"],
                ["snap", "protect", "\(image)@s"], ["clone", "\(image)@s", "\(image)-copy"],
                ["rm", "\(image)-copy"], ["snap", "unprotect", "\(image)@s"], ["snap", "rm", "\(image)@s"],
                ["rm", image],
            ] {
                let result = try run("rbd", user + words)
                #expect(result.status == 0, "rbd \(words) at \(root?.path ?? "/"): \(result.errorText)")
            }
            #expect(try run("rbd", user, "create", "--size", "8", "images/disk").status != 0)
            #expect(try run("rados", user, "-p", "volumes", "ls").status == 0)
            #expect(try run("rbd", user, "create", "--size", "8", image).status == 0)
            #expect(try run("rbd", reader, "info", image).status == 0)
            #expect(try run("rbd", reader, "snap", "create", "\(image)@s").status != 0)
        }
    }
}
