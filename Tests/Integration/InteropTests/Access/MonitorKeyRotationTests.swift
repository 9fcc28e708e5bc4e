import Foundation
import TestSupport
import Testing

/// Real monitors and followers when the `mon.` key is replaced.
@Suite(.tier(.ceph), .enabled(if: CephMonitor.isInstalled, "Ceph's programs are not installed"), .serialized)
struct MonitorKeyRotationTests {
    /// Replaces the key, and returns the path of a keyring with the new one. The cluster's `keyring` keeps the old one.
    private func rotate(_ cluster: OwnCluster, byImport: Bool) throws -> String {
        let path = "\(cluster.directory.path)/new.keyring"
        if byImport {
            let words = ["--create-keyring", path, "--gen-key", "-n", "mon.", "--cap", "mon", "allow *"]
            try #require(try Program.run("ceph-authtool", words).status == 0)
        }
        let reply = try cluster.ceph(
            byImport ? ["auth", "import", "-i", path] : ["auth", "rotate", "mon.", "-o", path])
        try #require(reply.status == 0, "\(reply.errorText)")
        return path
    }

    /// Whether a monitor lets a key copy its store.
    private func accepts(_ keyring: String? = nil, at name: String, _ cluster: OwnCluster) throws -> Bool {
        let address = cluster.addresses[try #require(cluster.names.firstIndex(of: name))]
        let target = "\(cluster.directory.path)/backup-\(UUID().uuidString)"
        let identity =
            ["-c", cluster.configuration, "-m", address] + (keyring.map { ["--keyring", $0] } ?? [])
        let backup = try Program.run(Program.built("monctl"), identity + ["backup", "--to", target])
        try #require(
            backup.status == 0 || backup.errorText.contains("rejected the mon. key"), "\(backup.errorText)")
        return backup.status == 0
    }

    private func install(_ keyring: String, on name: String, _ cluster: OwnCluster) throws {
        try Data(contentsOf: URL(fileURLWithPath: keyring)).write(
            to: URL(fileURLWithPath: "\(cluster.dataDirectory(name))/keyring"))
    }

    @Test(arguments: [[], ["a"]] as [Set<String>])
    func `monctl runs a command as mon. on either monitor`(originals: Set<String>) throws {
        let cluster = try OwnCluster(originals: originals)
        let identity = [
            "-c", cluster.configuration, "-n", "mon.", "-k", "\(cluster.dataDirectory())/keyring",
        ]
        let reply = try Program.run(Program.built("monctl"), identity + ["auth", "get", "client.admin"])
        #expect(reply.text.contains("[client.admin]"), "\(reply.errorText)")
    }

    /// 16.2 lacks the feature `cephx_auth_aes256k`, and 20.2 has it.
    @Test(arguments: [nil] + CephRoot.all.filter { $0.release == "tentacle" })
    func `a follower with the old key is cut off before the new key`(root: CephRoot?) throws {
        let cluster = try OwnCluster(root: root, engine: "rocksdb")
        let follower = try FollowingProcess(cluster)
        try waitUntil("the follower has its first copy") { follower.messages.contains("following") }
        let new = try rotate(cluster, byImport: root == nil)
        try waitUntil("the follower is refused") { follower.messages.contains("rejected the mon. key") }
        follower.kill()
        let archived = try Program.run(
            Program.built("monstore-tool"), [follower.archive, "ask", "auth", "export"])
        try #require(archived.text.contains("client.admin"), "\(archived.errorText)")
        #expect(!archived.text.contains("[mon.]"))
        cluster.stop()
        try cluster.start()
        try cluster.waitForQuorum()
        #expect(try !accepts(at: "a", cluster))
        #expect(try accepts(new, at: "a", cluster))
        #expect(try accepts("\(cluster.dataDirectory())/keyring", at: "a", cluster))
    }

    @Test func `a monitor that was down during a rotation joins only with the new key`() throws {
        let cluster = try OwnCluster(["a", "b", "c"])
        try cluster.waitForQuorum()
        cluster.stop("c")
        try cluster.waitForQuorum(of: ["a", "b"])
        let new = try rotate(cluster, byImport: true)
        try cluster.start("c")
        try waitUntil("mon.c is refused") { cluster.log("c").contains("different mon. key") }
        cluster.stop("c")
        try install(new, on: "c", cluster)
        try cluster.start("c")
        try cluster.waitForQuorum()
        for name in cluster.names { #expect(try !accepts(at: name, cluster)) }
    }

    @Test(.tier(.all), arguments: ["a", "c"])
    func `the old key stays valid until an older ceph-mon has the new one`(original: String) throws {
        let cluster = try OwnCluster(["a", "b", "c"], originals: [original])
        try cluster.waitForQuorum()
        let new = try rotate(cluster, byImport: true)
        try cluster.wait(["health", "detail"]) {
            $0.contains("mon.b accepts the old key for mon.\(original);")
        }
        for name in ["b", original] {
            cluster.stop(name)
            try cluster.start(name)
            try cluster.waitForQuorum()
        }
        #expect(try accepts(new, at: "b", cluster))
        cluster.stop(original)
        try install(new, on: original, cluster)
        try cluster.start(original)
        try cluster.waitForQuorum()
        try cluster.wait(["health", "detail"]) {
            $0.hasPrefix("HEALTH") && !$0.contains("MON_OLD_KEY_ACCEPTED")
        }
        for name in cluster.names { #expect(try !accepts(at: name, cluster)) }
    }
}
