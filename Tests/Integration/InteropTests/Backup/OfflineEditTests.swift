import Foundation
import TestSupport
import Testing

/// An offline edit of the monmap is in no commit, so backups and archives must notice it in another way.
@Suite(.tier(.ceph), .enabled(if: CephMonitor.isInstalled, "Ceph's programs are not installed"), .serialized)
struct OfflineEditTests {
    private let provider: SyncProvider
    private let tool = Program.built("monstore-tool")

    init() throws { provider = try SyncProvider(options: "") }

    /// The edit keeps the address, which the cluster's configuration has.
    private func editMonMap() throws {
        provider.cluster.stop()
        let edit = try Program.run(tool, [provider.cluster.dataDirectory(), "monmap", "--only", "a"])
        try #require(edit.status == 0, "\(edit.errorText)")
        try provider.cluster.start()
        try provider.cluster.waitForQuorum()
    }

    private func hasLiveMonMap(_ copy: String) throws -> Bool {
        let lines = try [copy, provider.cluster.dataDirectory()].map {
            try Program.run(tool, [$0, "ask", "mon", "dump"]).text
        }
        return lines[0].hasPrefix("epoch") && lines[0] == lines[1]
    }

    @Test func `an updated backup has the edit`() throws {
        let backup = "\(provider.cluster.directory.path)/backup"
        try provider.monctl("backup", "--to", backup)
        try editMonMap()
        try provider.monctl("backup", "--to", backup)
        #expect(try hasLiveMonMap(backup))
    }

    @Test func `a backup that the cluster does not continue never expires`() throws {
        let (root, store) = (provider.cluster.directory.path, provider.cluster.dataDirectory())
        try provider.monctl("backup", "--to", "\(root)/older")
        try provider.monctl("config-key", "set", "disk", "key")
        try provider.monctl("backup", "--to", "\(root)/backup")
        provider.cluster.stop()
        try FileManager.default.moveItem(atPath: store, toPath: "\(root)/lost")
        let rescue = try Program.run(
            tool, [store, "rescue", "--old", "\(root)/older", "--keyrings", "\(root)/lost/keyring"])
        try #require(rescue.status == 0, "\(rescue.errorText)")
        try provider.cluster.start()
        try provider.cluster.waitForQuorum()
        try provider.monctl("backup", "--to", "\(root)/backup")
        try editMonMap()
        try provider.monctl("backup", "--to", "\(root)/backup")
        try provider.monctl(
            "backup", "--to", "\(root)/backup", "--keep", "0s", "--keep-hourly", "0s", "--keep-daily", "0s")
        let restored = try Program.run(tool, ["\(root)/backup", "undelete", "config-key", "disk"])
        #expect(restored.text.contains("config-key set"), "\(restored.errorText)")
    }

    @Test(arguments: [false, true]) func `an archive gets the edit`(isRestarted: Bool) throws {
        let archive = "\(provider.cluster.directory.path)/archive"
        var follower = try provider.start("follow", writing: archive)
        defer { follower.crash() }
        try waitUntil("the first copy") { try hasLiveMonMap(archive) }
        if isRestarted { follower.crash() }
        try editMonMap()
        if isRestarted { follower = try provider.start("follow", writing: archive) }
        try waitUntil("the edited monmap") { try hasLiveMonMap(archive) }
    }
}
