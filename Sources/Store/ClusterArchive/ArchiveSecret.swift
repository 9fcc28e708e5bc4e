import CephCluster
import MonitorStore
import NIOCore
import Synchronization

extension ArchiveKeys {
    /// The contents of an `--archive-key` file: a private key, or else a passphrase.
    ///
    /// One rule gives the passphrase: it is the whole file. In text, the differences that editors make do not count.
    package struct Secret: Sendable {
        private let file: [UInt8]
        /// The file without a byte order mark, as UTF-8; nil for a binary file.
        private let text: [UInt8]?
        private let attempts = PassphraseAttempts()

        package init(contents: [UInt8]) {
            let decoded = SavedText.decoded(contents)
            let isUnicode = String(validating: decoded, as: UTF8.self).map {
                decoded.count == contents.count || !$0.contains("\u{fffd}")
            }
            let isPrintable = decoded.allSatisfy { $0 >= 0x20 || [0x09, 0x0a, 0x0d].contains($0) }
            file = contents
            text = isUnicode == true && isPrintable ? decoded : nil
        }

        private var passphrase: [UInt8] {
            guard let text else { return file }
            var bytes = Array(text.replacing([0x0d, 0x0a], with: [0x0a]))
            while bytes.last == 0x0a || bytes.last == 0x0d { bytes.removeLast() }
            return bytes
        }

        var isPrivateKey: Bool {
            SavedText.decoded(file).firstRange(of: Array("PRIVATE KEY-----".utf8)) != nil
        }

        /// The way in which a new key is encrypted.
        /// - Throws: ``StoreError`` for a file that is no secret.
        func lock() throws -> SealedBytes.Lock {
            guard !isPrivateKey else {
                throw StoreError(
                    .unsupported, "a private key cannot encrypt; pass its certificate with --recipient")
            }
            guard !passphrase.isEmpty else {
                throw StoreError(.unsupported, "the passphrase is empty; put it in the --archive-key file")
            }
            guard !isPublic else {
                throw StoreError(
                    .unsupported,
                    "the --archive-key file is a certificate, a public key or a keyring, which others may know; "
                        + "pass a certificate with --recipient, or a file with a passphrase")
            }
            return .passphrase(passphrase)
        }

        /// Decrypts a key that was encrypted under the present rule.
        func open(_ sealed: ByteBuffer) throws -> ByteBuffer {
            guard isPrivateKey else { return try attempts.open(sealed, with: passphrase) }
            return try SealedBytes.open(sealed, .privateKey(SavedText.decoded(file)))
        }

        /// Encrypts a new key with the passphrase.
        func seal(_ key: ByteBuffer) throws -> ByteBuffer {
            let sealed = try SealedBytes.seal(key, lock())
            attempts.record(.success(key), sealed, passphrase)
            return sealed
        }

        /// Whether the file is a certificate, a public key, a keyring or a `ceph.conf`.
        private var isPublic: Bool {
            guard let text else { return Self.isDER(file) }
            let lines = String(decoding: text, as: UTF8.self).split(whereSeparator: \.isNewline)
                .map { $0.filter { !$0.isWhitespace } }
            // Keyrings and ceph.conf have sections with settings.
            let isKeyring = lines.drop { !$0.hasPrefix("[") }.dropFirst().contains { $0.contains("=") }
            return isKeyring || lines.contains { $0.hasPrefix("-----BEGIN") }
                || ["ssh-rsaAAAA", "ssh-ed25519AAAA", "ecdsa-sha2-"].contains {
                    lines.first?.hasPrefix($0) == true
                }
        }

        /// A binary certificate is a sequence of the file's length, which begins with another sequence.
        private static func isDER(_ bytes: [UInt8]) -> Bool {
            bytes.count > 6 && bytes.starts(with: [0x30, 0x82]) && bytes[4] == 0x30
                && Int(bytes[2]) << 8 | Int(bytes[3]) == bytes.count - 4
        }
    }
}

/// Remembers the results of decrypting keys. Each attempt is slow by design, and a program opens an archive several times.
private final class PassphraseAttempts: Sendable {
    private let results = Mutex<[[[UInt8]]: Result<ByteBuffer, any Error>]>([:])

    func open(_ sealed: ByteBuffer, with passphrase: [UInt8]) throws -> ByteBuffer {
        let known = results.withLock { $0[[Array(sealed.readableBytesView), passphrase]] }
        let result = known ?? Result { try SealedBytes.open(sealed, .passphrase(passphrase)) }
        record(result, sealed, passphrase)
        return try result.get()
    }

    func record(_ result: Result<ByteBuffer, any Error>, _ sealed: ByteBuffer, _ passphrase: [UInt8]) {
        results.withLock { $0[[Array(sealed.readableBytesView), passphrase]] = result }
    }
}

// MARK: Archives of earlier versions

extension ArchiveKeys.Secret {
    /// Decrypts a key of an earlier version, which may have used only the first line, a byte order mark, or the raw file.
    /// Nothing is ever encrypted in these ways.
    func openOld(_ sealed: ByteBuffer) -> ByteBuffer? {
        guard !isPrivateKey else { return nil }
        let line = Self.firstLine(of: text ?? file)
        var tried: Set = [passphrase]
        for reading in [line, [0xef, 0xbb, 0xbf] + line, Self.firstLine(of: file), file]
        where tried.insert(reading).inserted {
            if let key = try? attempts.open(sealed, with: reading) { return key }
        }
        return nil
    }

    /// The warning for an archive that this secret opens although others may know a passphrase of it.
    package func warning(forArchive path: String) -> String? {
        guard !isPrivateKey else { return nil }
        let keys = ArchiveKeys(path, self)
        let numbers = (0..<keys.newest).map { $0 + 1 }
        // A recipient's certificate is easily passed instead of its private key, and that archive is sound.
        if isPublic {
            guard numbers.contains(where: keys.canOpen) else { return nil }
            return
                "warning: the --archive-key file is a certificate, a public key or a keyring, so others may know this "
                + "archive's passphrase, and it holds every key of the cluster. Start a new archive with a real passphrase, "
                + "and delete this one"
        }
        guard let text, Self.firstLine(of: text) != passphrase,
            numbers.contains(where: { !keys.opensUnderPresentRule($0) && keys.canOpen($0) })
        else { return nil }
        return
            "warning: only the first line of the --archive-key file protects what an earlier version wrote to this "
            + "archive. Unless that line is the secret, start a new archive, and delete this one"
    }

    private static func firstLine(of bytes: [UInt8]) -> [UInt8] {
        Array(bytes.prefix { $0 != 0x0a && $0 != 0x0d })
    }
}
