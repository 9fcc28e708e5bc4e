import MonitorStore
import NIOCore
import SystemSupport

/// The encryption keys of an archive or a snapshot.
///
/// Frames are encrypted with a key of 32 random bytes, which is itself encrypted with the passphrase or for the recipients.
/// An archive stores its keys as `key-N`. A snapshot has one key, number 1, in its label.
package final class ArchiveKeys {
    /// The archive's directory, or the snapshot.
    private let location: String
    private let secret: Secret?
    /// The encrypted key of a snapshot.
    private(set) var embedded: ByteBuffer?
    private var known: [UInt32: [UInt8]] = [:]

    package init(_ location: String, _ secret: Secret?, embedded: ByteBuffer? = nil) {
        self.location = location
        self.secret = secret
        self.embedded = embedded
    }

    private func path(_ number: UInt32) -> String { "\(location)/key-\(number)" }

    /// The newest key's number; 0 if the archive is not encrypted.
    package var newest: UInt32 {
        var number: UInt32 = 0
        while FileSystem.exists(path(number + 1)) { number += 1 }
        return number
    }

    /// Whether this process can decrypt the key with this number.
    package func canOpen(_ number: UInt32) -> Bool { number == 0 || (try? key(number)) != nil }

    /// Whether the key opens without any of the readings of a key file that earlier versions used.
    func opensUnderPresentRule(_ number: UInt32) -> Bool {
        guard let key = try? secret?.open(sealedKey(number)) else { return false }
        known[number] = Array(key.readableBytesView)
        return true
    }

    private func sealedKey(_ number: UInt32) throws -> ByteBuffer {
        try embedded ?? ByteBuffer(bytes: FileBytes.read(path(number)))
    }

    private func key(_ number: UInt32) throws -> [UInt8] {
        if let key = known[number] { return key }
        guard let secret else {
            throw StoreError(
                .unsupported,
                "\(location) is encrypted; pass the file with its passphrase or private key with --archive-key"
            )
        }
        let sealed = try sealedKey(number)
        let key: ByteBuffer
        do {
            key = try secret.open(sealed)
        } catch {
            guard embedded == nil, let old = secret.openOld(sealed) else {
                throw StoreError(.unsupported, "the --archive-key file does not open \(location): \(error)")
            }
            key = old
        }
        known[number] = Array(key.readableBytesView)
        return Array(key.readableBytesView)
    }

    /// Creates a key for an archive. This object keeps it in memory, even if only the recipients can decrypt its file.
    /// - Parameter recipients: certificates in PEM format. Without any, the passphrase is used.
    package func make(for recipients: [[UInt8]]) throws -> UInt32 {
        let (key, sealed) = try newKey(for: recipients)
        let number = newest + 1
        let file = try AppendedFile(path(number) + ".part", isTemporary: true)
        try file.append(sealed)
        try file.move(to: path(number))
        // Frames in an existing file may use the key at once.
        try translated { try FileSystem.syncDirectory(location) }
        known[number] = key
        return number
    }

    /// Creates the key of a snapshot, as ``make(for:)`` does for an archive.
    func makeEmbedded(for recipients: [[UInt8]]) throws -> UInt32 {
        let (key, sealed) = try newKey(for: recipients)
        embedded = sealed
        known[1] = key
        return 1
    }

    private func newKey(for recipients: [[UInt8]]) throws -> (key: [UInt8], sealed: ByteBuffer) {
        let key = try SealedBytes.newKey()
        guard recipients.isEmpty else {
            return (key, try SealedBytes.seal(ByteBuffer(bytes: key), .recipients(recipients)))
        }
        guard let secret else { throw StoreError(.unsupported, "a new key needs a passphrase or recipients") }
        return (key, try secret.seal(ByteBuffer(bytes: key)))
    }

    func seal(_ bytes: ByteBuffer, _ number: UInt32) throws -> ByteBuffer {
        number == 0 ? bytes : try SealedBytes.seal(bytes, .key(key(number)))
    }

    func open(_ bytes: ByteBuffer, _ number: UInt32) throws -> ByteBuffer {
        number == 0 ? bytes : try SealedBytes.open(bytes, .key(key(number)))
    }
}

/// Reads small files, such as keys and certificates, of up to 1 MiB.
package enum FileBytes {
    private static let largest = 1 << 20

    package static func read(_ path: String) throws -> [UInt8] {
        try translated { try OpenFile(reading: path).read(upTo: largest) }
    }
}
