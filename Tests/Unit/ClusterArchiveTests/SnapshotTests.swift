import CephEncoding
import Foundation
import MonitorStore
import SeededRandom
import StoreCheck
import TestSupport
import Testing

@testable import ClusterArchive

/// The format of one snapshot.
@Suite struct SnapshotTests {
    private let directory: TemporaryDirectory
    private let path: String
    private let secret = ArchiveKeys.Secret(contents: Array("# comment\ncorrect horse\n".utf8))

    init() throws {
        directory = try TemporaryDirectory()
        path = "\(directory.path)/backup"
    }

    private func flipBit(at offset: Int, of intact: [UInt8]) throws {
        var bytes = intact
        bytes[offset] ^= 1 << UInt8(offset % 8)
        try Disk.write(bytes, to: path)
    }

    @Test func `A snapshot has every key, and only its owner can read it`() throws {
        let store = SampleStore()
        try store.backUp(to: path)
        #expect(try BackupStore(path: path).contents() == store.contents())
        #expect(try FileManager.default.attributesOfItem(atPath: path)[.posixPermissions] as? Int == 0o600)
        #expect(try Disk.names(in: directory.path) == ["backup"])
    }

    @Test(.enabled(if: Program.installed("zstd") != nil, "zstd is not installed"))
    func `zstd turns a snapshot into a backup of version 1`() throws {
        let store = SampleStore()
        try store.backUp(to: path)
        try #require(try Program.run("sh", ["-c", "zstd -dc < $0 > $0.1", path]).status == 0)
        #expect(try RecordBackup(path: "\(path).1").contents() == store.contents())
    }

    @Test func `An encrypted snapshot needs its whole key file, and no plain one follows it`() throws {
        let store = SampleStore()
        try store.backUp(to: path, .passphrase(secret))
        #expect(try Disk.contents(of: path).firstRange(of: Array("SESAME".utf8)) == nil)
        #expect(try BackupStore(path: path, secret: secret).contents() == store.contents())
        for wrong in [nil, ArchiveKeys.Secret(contents: Array("# comment\n".utf8))] {
            #expect(throws: StoreError.self) { try BackupStore(path: path, secret: wrong) }
        }
        #expect(throws: StoreError.self) { try store.backUp(to: path) }
    }

    @Test func `Snapshots for a recipient expire although their writer cannot read them`() throws {
        let request = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=operator"
        let files = ["-keyout", "\(directory.path)/private", "-out", "\(directory.path)/public"]
        try #require(
            try Program.run("/usr/bin/openssl", request.components(separatedBy: " ") + files).status == 0)
        let recipients = SnapshotWriter.Encryption.recipients([try FileBytes.read(files[3])])
        var store = SampleStore()
        for _ in 0..<6 {
            store.advance(hours: 12)
            try store.backUp(to: path, recipients)
        }
        store.advance(hours: 48)
        #expect(try !store.backUp(to: path, recipients).removed.isEmpty)
        let key = ArchiveKeys.Secret(contents: try FileBytes.read(files[1]))
        #expect(try BackupStore(path: path, secret: key).contents() == store.contents())
    }

    @Test func `A bad bit anywhere is noticed, and never gives a wrong value`() throws {
        let store = SampleStore()
        try store.backUp(to: path)
        let intact = try Disk.contents(of: path)
        let expected = try store.contents()
        for offset in intact.indices {
            try flipBit(at: offset, of: intact)
            #expect(BackupFile.isBackup(path), "byte \(offset)")
            #expect(!SnapshotFile.isIntact(path), "byte \(offset)")
            let backup = try BackupStore(salvaging: path)
            #expect(backup.warning != nil, "byte \(offset)")
            #expect(try backup.contents() == (backup.gaps.isEmpty ? expected : [:]), "byte \(offset)")
            #expect((try? BackupStore(path: path).contents()) ?? expected == expected, "byte \(offset)")
        }
    }

    @Test func `A bad bit in a header or a body costs only that frame`() throws {
        var store = SampleStore()
        store.grow(megabytes: 9)
        try store.backUp(to: path)
        let intact = try Disk.contents(of: path)
        let parts = try #require(try SnapshotFile(path: path, keys: { _ in ArchiveKeys(path, nil) })).parts
        try #require(parts.count == 3)
        let lost = (104...107).map { "mon_config_key/key\($0)" }
        let expected = try store.contents().filter { !lost.contains($0.key) }
        for distance in [-20, 20] {
            try flipBit(at: parts[1].frame.bodyOffset + distance, of: intact)
            let backup = try BackupStore(salvaging: path)
            #expect(try backup.contents() == expected)
            #expect(backup.gaps.map(\.before) == [distance < 0 ? nil : StoreKey("mon_config_key", "key108")])
            #expect(throws: StoreError.self) { try BackupStore(path: path).contents() }
        }
    }

    @Test func `A snapshot that was cut short is refused, unless only its label is missing`() throws {
        let store = SampleStore()
        try store.backUp(to: path)
        let intact = try Disk.contents(of: path)
        let frame = try #require(try SnapshotFile(path: path, keys: { _ in ArchiveKeys(path, nil) })).parts[0]
            .frame
        for size in intact.indices {
            try Disk.write(intact[..<size], to: path)
            let backup = try? BackupStore(salvaging: path)
            let hasFrames = size >= frame.bodyOffset + Int(frame.header.bodySize)
            #expect(try backup?.contents() == (hasFrames ? store.contents() : nil), "\(size) bytes")
        }
    }
}
