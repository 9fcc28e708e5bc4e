import CephCluster
import CephCommon
import CephEncoding
import Foundation
import NIOCore
import TestSupport
import Testing

/// `rebuild` on the OSD maps of a real cluster, and the first start on its result.
@Suite struct RebuiltStoreTests {
    private struct Cluster {
        let host: BareHost
        var store: String { "\(host.directory)/mon.a" }

        /// Keeps only the OSD maps of a recorded store, as `ceph-objectstore-tool --op update-mon-db` would collect them.
        /// - Parameter release: the release for which the keys are generated.
        init(of fixture: String, keysOf release: String) throws {
            let path = "\(Fixtures.directory)/stores/\(fixture)"
            let fsid = try Self.run([path, "ask", "fsid"]).text
            host = try BareHost(fsid: fsid.trimmingCharacters(in: .newlines))
            _ = try host.harness.directory.copy(of: path, as: "mon.a")
            let prefixes = Set(try tool("list").text.split(separator: "\n").map { $0.prefix { $0 != "\t" } })
            for prefix in prefixes.sorted() where prefix != "osdmap" {
                try #require(try tool("rm-prefix", String(prefix), "--no-undo").status == 0)
            }
            for name in ["keyring", "min_mon_release"] {
                try FileManager.default.removeItem(atPath: "\(store)/\(name)")
            }
            try host.monitor("--generate-keyring", host.harness.keyring, "--release", release)
        }

        private static func run(_ arguments: [String]) throws -> ProgramResult {
            try Program.run(Program.built("monstore-tool"), arguments)
        }

        func tool(_ words: String...) throws -> ProgramResult { try Self.run([store] + words) }

        @discardableResult
        func rebuild(_ words: String..., hasKeyring: Bool = true) throws -> ProgramResult {
            let keyring = hasKeyring ? ["--keyring", host.harness.keyring] : []
            return try Self.run([store, "rebuild", "-c", host.harness.configuration] + keyring + words)
        }

        /// Gives the first monmap what Ceph's tool writes: no release, and the ciphers of the tool's version.
        func imitateCephsTool(ciphers: CipherSettings, fsid: CephUUID? = nil, epoch: UInt32 = 0) throws {
            let file = host.harness.directory.url.appending(path: "map")
            try host.monitor("--extract-monmap", file.path)
            var map = try MonMap.decode(from: .init(bytes: Data(contentsOf: file)))
            map.minMonRelease = .unknown
            map.ciphers = ciphers
            map.epoch = epoch
            map.fsid = fsid ?? map.fsid
            try Data(map.encoded().readableBytesView).write(to: file)
            try #require(try tool("set", "mkfs", "monmap", "in", file.path).status == 0)
        }
    }

    @Test(arguments: [false, true])
    func `a cluster of 20.2 keeps its release and only aes256k, after either tool`(isCephsTool: Bool) throws {
        let cluster = try Cluster(of: "small-tentacle", keysOf: "tentacle")
        #expect(try !cluster.rebuild().errorText.contains("warning"))
        if isCephsTool { try cluster.imitateCephsTool(ciphers: .strict) }
        let check = try cluster.tool("check")
        #expect(check.status == 1, "\(check.text)")
        #expect(check.text.contains(/starts at release tentacle.* allows aes256k keys/))
        try cluster.host.whileRunning {
            let map = try cluster.host.monctl("mon", "dump").text
            #expect(map.contains("min_mon_release 20"))
            #expect(map.contains("auth_allowed_ciphers aes256k\n"))
            #expect(try cluster.host.monctl("auth", "get-or-create-key", "client.new").text.hasPrefix("Ag"))
        }
        #expect(try cluster.tool("check").status <= 1)
    }

    @Test(arguments: [(nil, "reef"), ("20.2.4", "tentacle")] as [(String?, String)])
    func `a cluster of 18.2 follows its OSDs or the installed Ceph, and keeps its keys`(
        installed: String?, release: String
    )
        throws
    {
        let cluster = try Cluster(of: "small-reef", keysOf: "reef")
        try cluster.rebuild()
        try cluster.imitateCephsTool(ciphers: CipherSettings())
        if let installed { try cluster.host.installCeph(installed) }
        #expect(try cluster.host.dumpMonMap().contains("(\(release))"))
    }

    @Test func `a start never admits the weak keys that Ceph's tool has shut out, and check names them`()
        throws
    {
        let cluster = try Cluster(of: "small-tentacle", keysOf: "reef")
        try cluster.rebuild()
        try cluster.imitateCephsTool(ciphers: .strict)
        let report = try cluster.tool("check").text
        #expect(report.contains("allows aes256k keys"))
        #expect(report.contains("locks out 2 of 2 keys"))
        try cluster.rebuild()
        #expect(try cluster.host.dumpMonMap().contains("auth_allowed_ciphers aes, aes256k\n"))
    }

    @Test func `a new monitor that copies a rebuilt store leads it at the store's release`() throws {
        let cluster = try Cluster(of: "small-reef", keysOf: "reef")
        let host = cluster.host
        let own = try #require(
            try String(contentsOfFile: host.harness.configuration, encoding: .utf8).firstMatch(
                of: /127[.0-9:]+/))
        // Ranks are ordered by port first, so both monitors use the same one.
        let addresses = "v2:\(own.output),v2:\(own.output.replacing("127.0.0.1", with: "127.0.0.2"))"
        let rebuilt = try cluster.rebuild("-m", addresses)
        try #require(rebuilt.status == 0, "\(rebuilt.errorText)")
        try FileManager.default.moveItem(atPath: cluster.store, toPath: "\(host.directory)/mon.b")
        try host.monitor("--mkfs", "--mon-host=\(addresses)", "--public-addrv=v2:\(own.output)")
        let peer = try host.harness.start(
            [OwnCluster.executable], id: "b", environment: ["PATH": host.directory])
        defer { peer.end() }
        let map = try host.dumpMonMap()
        #expect(map.contains("(reef)"))
        #expect(!map.contains("aes256k"))
    }

    @Test func `a rebuild that has kept the epoch of its monmap starts at epoch 1`() throws {
        let cluster = try Cluster(of: "small-reef", keysOf: "reef")
        try cluster.rebuild()
        try cluster.imitateCephsTool(ciphers: CipherSettings(), epoch: 3)
        let status = try cluster.host.whileRunning { try cluster.host.monctl("mon", "stat").text }
        #expect(status.hasPrefix("e1: "))
    }

    @Test func `no monitor starts on a store that was rebuilt without the cluster's fsid`() throws {
        let cluster = try Cluster(of: "small-tentacle", keysOf: "tentacle")
        try cluster.rebuild()
        try cluster.imitateCephsTool(ciphers: .strict, fsid: .zero)
        let check = try cluster.tool("check")
        #expect(check.status == 65)
        #expect(check.text.contains(/a monitor fails to start.*rebuild the store again/))
    }

    @Test func `a newer cluster's key in a keyring is refused by rebuild, and left out by rescue`() throws {
        let cluster = try Cluster(of: "small-reef", keysOf: "reef")
        let directory = cluster.host.directory
        try cluster.host.monitor("--generate-keyring", "\(directory)/other", "--release", "tentacle")
        let other = try String(contentsOfFile: "\(directory)/other", encoding: .utf8)
        let peer = try #require(other.firstMatch(of: /\[client.admin\](?s:.*)/)).output.replacing(
            "admin", with: "peer")
        let path = cluster.host.harness.keyring
        // The maps of real OSDs come with their keys.
        let osd = "[osd.0]\n\tkey = AQB8QgFrsJLpMBAAJq/m/4C3rO5K5CdGgxfFXA==\n"
        let keyring = try String(contentsOfFile: path, encoding: .utf8) + osd + peer
        try keyring.write(toFile: path, atomically: true, encoding: .utf8)
        #expect(try cluster.rebuild().errorText.contains("client.peer has an aes256k key"))

        let (tool, new) = (Program.built("monstore-tool"), "\(directory)/new")
        let sources = ["--osd-maps", cluster.store, "--keyrings", "\(directory)/other", path]
        let rescue = try Program.run(tool, [new, "rescue", "--members", "a=127.0.0.1", "--yes"] + sources)
        #expect((rescue.text + rescue.errorText).contains("client.peer: in keyrings only"))
        #expect(try Program.run(tool, [new, "monmap"]).text.contains("min_mon_release 18"))
        let adminKey = try Program.run(tool, [new, "ask", "auth", "get-key", "client.admin"]).text
        #expect(!adminKey.isEmpty && !other.contains(adminKey))
        #expect(try String(contentsOfFile: path, encoding: .utf8).contains(adminKey))
    }

    @Test func `the names follow the order of the addresses, not that of mon_host`() throws {
        let cluster = try Cluster(of: "small-tentacle", keysOf: "tentacle")
        let map = try cluster.rebuild("-m", "10.9.0.13,10.9.0.1,10.9.0.12", "--mon-ids", "x", "y", "z")
            .errorText
        for (address, name) in [("10.9.0.1", "x"), ("10.9.0.12", "y"), ("10.9.0.13", "z")] {
            #expect(map.contains("v1:\(address):6789/0] mon.\(name)\n"))
        }
    }

    @Test func `rebuild refuses another cluster's fsid, and warns until the administrator can log in`() throws
    {
        let cluster = try Cluster(of: "small-tentacle", keysOf: "tentacle")
        let refused = try cluster.rebuild("--fsid=11111111-2222-3333-4444-555555555555")
        #expect(refused.status != 0)
        #expect(refused.errorText.contains("correct the fsid"))
        #expect(try cluster.rebuild(hasKeyring: false).errorText.contains("has no key of client.admin"))

        let path = cluster.host.harness.keyring
        let keyring = try String(contentsOfFile: path, encoding: .utf8)
        try keyring.replacing(/\tcaps .*\n/, with: "").write(toFile: path, atomically: true, encoding: .utf8)
        #expect(try cluster.rebuild().errorText.contains("client.admin may not administer"))

        try keyring.write(toFile: path, atomically: true, encoding: .utf8)
        #expect(try !cluster.rebuild().errorText.contains("client.admin"))
        #expect(try cluster.host.dumpMonMap().contains("auth_allowed_ciphers aes256k\n"))
    }
}
