import CephEncoding
import Foundation
import MonitorStore
import NIOCore
import TestSupport
import Testing

@testable import ClusterArchive

@Suite struct ArchiveKeysTests {
    private let scratch = Scratch()

    private func openssl(_ arguments: String...) throws {
        try #require(try Program.run("/usr/bin/openssl", arguments).status == 0)
    }

    /// Adds a key that is encrypted with exactly these bytes, as an earlier version may have chosen them.
    private func addOldKey(_ passphrase: some Sequence<UInt8>, to archive: String) throws -> UInt32 {
        let number = ArchiveKeys(archive, nil).newest + 1
        let sealed = try SealedBytes.seal(
            ByteBuffer(bytes: SealedBytes.newKey()), .passphrase(Array(passphrase)))
        try Data(sealed.readableBytesView).write(to: URL(fileURLWithPath: "\(archive)/key-\(number)"))
        return number
    }

    @Test func `New commits need the whole key file, even if its first line opens the older ones`() throws {
        let firstLine = ArchiveKeys.Secret(contents: Array("# passphrase\n".utf8))
        let whole = ArchiveKeys.Secret(contents: Array("# passphrase\nhorse\n".utf8))
        var cluster = RecordedCluster(seed: 1)
        _ = try cluster.commit()
        try cluster.copy(to: ArchiveWriter(path: scratch.path, secret: firstLine))
        try ArchiveWriter(path: scratch.path, secret: whole).append([cluster.commit()])
        let state = try Archive(path: scratch.path, secret: whole).state(at: nil)
        #expect(try state.store.contents() == cluster.states.last?.contents)
        #expect(throws: StoreError.self) { try Archive(path: scratch.path, secret: firstLine).state(at: nil) }
    }

    @Test(arguments: [
        "-----BEGIN CERTIFICATE-----\nMIIB\n-----END CERTIFICATE-----\n", "[mon.]\r\n\tkey = AQA2gwFr\r\n",
        "# the cluster\n[client.admin]\nkey=AQA2gwFr\n", "ssh-ed25519 AAAAC3Nz operator\n",
    ])
    func `A file whose first line is no secret encrypts nothing new, and opens an old one`(text: String)
        throws
    {
        let secret = ArchiveKeys.Secret(contents: Array(text.utf8))
        #expect(throws: StoreError.self) { try ArchiveWriter(path: scratch.path, secret: secret) }
        let old = try addOldKey(text.utf8.prefix { $0 >= 0x20 }, to: scratch.path)
        #expect(ArchiveKeys(scratch.path, secret).canOpen(old))
        #expect(throws: StoreError.self) { try ArchiveWriter(path: scratch.path, secret: secret) }
        #expect(secret.warning(forArchive: scratch.path) != nil)
    }

    @Test(arguments: [false, true])
    func `A file of several lines is used in full, and still opens an archive of its first line`(isOld: Bool)
        throws
    {
        let secret = ArchiveKeys.Secret(contents: Array("{\n  \"key\": \"4f0c\"\n}\n".utf8))
        let firstLine = ArchiveKeys.Secret(contents: Array("{\n".utf8))
        var cluster = RecordedCluster(seed: 1)
        _ = try cluster.commit()
        try cluster.copy(to: ArchiveWriter(path: scratch.path, secret: isOld ? firstLine : secret))
        let savedOnWindows = ArchiveKeys.Secret(contents: Array("{\r\n  \"key\": \"4f0c\"\r\n}".utf8))
        #expect(ArchiveKeys(scratch.path, savedOnWindows).canOpen(1))
        #expect(ArchiveKeys(scratch.path, firstLine).canOpen(1) == isOld)
        #expect((secret.warning(forArchive: scratch.path) != nil) == isOld)
    }

    @Test(arguments: [nil, "[horse]\n"])
    func `A certificate causes no warning about an archive that it does not open`(passphrase: String?) throws
    {
        let secret = passphrase.map { ArchiveKeys.Secret(contents: Array($0.utf8)) }
        var cluster = RecordedCluster(seed: 1)
        _ = try cluster.commit()
        try cluster.copy(to: ArchiveWriter(path: scratch.path, secret: secret))
        let certificate = ArchiveKeys.Secret(contents: Array("-----BEGIN CERTIFICATE-----\n".utf8))
        #expect(certificate.warning(forArchive: scratch.path) == nil)
        #expect(secret?.warning(forArchive: scratch.path) == nil)
    }

    @Test func `An archive with a passphrase opens only with that passphrase`() throws {
        let secret = ArchiveKeys.Secret(contents: Array("correct horse\n".utf8))
        var cluster = RecordedCluster(seed: 1)
        _ = try cluster.commit()
        let writer = try ArchiveWriter(path: scratch.path, secret: secret)
        try cluster.copy(to: writer)
        try writer.append([cluster.commit(), cluster.commit()])
        let state = try Archive(path: scratch.path, secret: secret).state(at: nil)
        #expect(try state.store.contents() == cluster.states.last?.contents)
        for wrong in [nil, ArchiveKeys.Secret(contents: Array("wrong horse".utf8))] {
            #expect(throws: StoreError.self) { try Archive(path: scratch.path, secret: wrong).state(at: nil) }
        }
        #expect(throws: StoreError.self) { try ArchiveWriter(path: scratch.path) }
        for file in try FileManager.default.contentsOfDirectory(atPath: scratch.path) {
            let bytes = try Data(contentsOf: URL(fileURLWithPath: "\(scratch.path)/\(file)"))
            #expect(bytes.range(of: Data("osdmap".utf8)) == nil)
        }
        // OpenSSL's command line tool can decrypt the key.
        try openssl(
            "cms", "-decrypt", "-inform", "DER", "-in", "\(scratch.path)/key-1", "-pwri_password",
            "correct horse",
            "-out", "\(scratch.path)/opened")
        #expect(try Data(contentsOf: URL(fileURLWithPath: "\(scratch.path)/opened")).count == 32)
    }

    private static let markedFiles: [[UInt8]] = [
        Array("\u{feff}horse\r\n".utf8),
        "\u{feff}horse\r\n".utf16.flatMap { [UInt8($0 & 0xff), UInt8($0 >> 8)] },
    ]

    @Test(arguments: markedFiles.prefix(Tier.count(1, long: 2)))
    func `A byte order mark is not part of a passphrase, and keys that included it still open`(file: [UInt8])
        throws
    {
        let directory = try TemporaryDirectory()
        let old = try addOldKey(file[0] == 0xef ? file.dropLast(2) : file, to: directory.path)
        let new = try ArchiveKeys(directory.path, .init(contents: file)).make(for: [])
        let saved = ArchiveKeys(directory.path, .init(contents: file))
        #expect(saved.canOpen(old) && saved.canOpen(new))
        #expect(ArchiveKeys(directory.path, .init(contents: Array("horse\n".utf8))).canOpen(new))
        #expect(!ArchiveKeys(directory.path, .init(contents: Array("mule\n".utf8))).canOpen(new))
    }

    @Test func `An empty passphrase is refused`() {
        #expect(throws: StoreError.self) {
            try ArchiveWriter(path: scratch.path, secret: .init(contents: [0x0a]))
        }
    }

    @Test func `A binary key counts in full, and opens an archive that was sealed with its first line`()
        throws
    {
        let binary: [UInt8] = [0xff, 0x0a, 1, 2, 3]
        try Archive.create(scratch.path)
        let old = try addOldKey([0xff], to: scratch.path)
        let new = try ArchiveKeys(scratch.path, .init(contents: binary)).make(for: [])
        let keys = ArchiveKeys(scratch.path, .init(contents: binary))
        #expect(keys.canOpen(old) && keys.canOpen(new))
        #expect(!ArchiveKeys(scratch.path, .init(contents: [0xff, 0x0a, 9])).canOpen(new))
    }

    @Test
    func `Only the recipient can read an archive, and a writer without the private key can continue it`()
        throws
    {
        let directory = Scratch()
        try FileManager.default.createDirectory(atPath: directory.path, withIntermediateDirectories: true)
        try openssl(
            "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-subj",
            "/CN=operator",
            "-keyout", "\(directory.path)/private", "-out", "\(directory.path)/certificate")
        let certificate = try FileBytes.read("\(directory.path)/certificate")
        var cluster = RecordedCluster(seed: 2)
        _ = try cluster.commit()
        var writer: ArchiveWriter? = try ArchiveWriter(path: scratch.path, recipients: [certificate])
        try cluster.copy(to: try #require(writer))
        try writer?.append([cluster.commit(), cluster.commit()])
        for _ in 0..<3 {
            writer = nil
            writer = try ArchiveWriter(path: scratch.path, recipients: [certificate])
            #expect(writer?.last?.version == cluster.states.last?.version)
            try writer?.append([cluster.commit(after: 3000)])
            try writer?.append([cluster.commit(after: 3000)])
        }
        let secret = ArchiveKeys.Secret(contents: try FileBytes.read("\(directory.path)/private"))
        let archive = try Archive(path: scratch.path, secret: secret)
        for state in cluster.states {
            #expect(try archive.state(at: state.time).store.contents() == state.contents)
        }
        #expect(throws: StoreError.self) { try Archive(path: scratch.path).state(at: nil) }
    }
}
