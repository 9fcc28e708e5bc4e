import CephCluster
import MonitorStore
import NIOCore
import SystemSupport

/// The encryption keys of an archive.
///
/// Frames are encrypted with a key of 32 random bytes. The key is stored in the archive as `key-N`, encrypted
/// with the passphrase or for the recipients.
package final class ArchiveKeys {
    /// The operator's secret, which decrypts the keys.
    package enum Secret: Sendable {
        case passphrase([UInt8])
        /// A private key in PEM format.
        case privateKey([UInt8])
        /// A binary file, used in full.
        case keyFile([UInt8])
        /// Text that an editor has saved with a byte order mark, which is not part of the passphrase.
        case markedText(passphrase: [UInt8], file: [UInt8])
        /// Text of several lines, any of which may be the secret. Earlier versions took only the first.
        case lines([UInt8], file: [UInt8])
        /// A certificate, a public key or a keyring, whose first line is no secret. Earlier versions took it as a passphrase.
        case publicText(passphrase: [UInt8], file: [UInt8])

        private static let byteOrderMark: [UInt8] = [0xef, 0xbb, 0xbf]

        /// The contents of a file: a private key, a binary key, or text.
        package init(contents: [UInt8]) {
            let text = SavedText.decoded(contents)
            let isText =
                String(validating: text, as: UTF8.self).map {
                    text.count == contents.count || !$0.contains("\u{fffd}")
                } == true
                && text.allSatisfy { $0 >= 0x20 || [0x09, 0x0a, 0x0d].contains($0) }
            if text.firstRange(of: Array("PRIVATE KEY-----".utf8)) != nil {
                self = .privateKey(text)
            } else if isText ? Self.isPublic(text) : Self.isDER(contents) {
                self = .publicText(passphrase: isText ? Self.firstLine(of: text) : contents, file: contents)
            } else if !isText {
                self = .keyFile(contents)
            } else if case let lines = Self.lines(of: text), lines != Self.firstLine(of: text) {
                self = .lines(lines, file: contents)
            } else {
                let line = Self.firstLine(of: text)
                self = text == contents ? .passphrase(line) : .markedText(passphrase: line, file: contents)
            }
        }

        /// The warning for an archive that this secret opens although it cannot be trusted.
        package func warning(forArchive path: String) -> String? {
            if case .lines(let text, _) = self, !Secret.passphrase(text).opens(path), opens(path) {
                return
                    "warning: only the first line of the --archive-key file protects this archive. Unless that line is "
                    + "the secret, start a new archive, and delete this one"
            }
            // A recipient's certificate is easily passed instead of its private key, and that archive is sound.
            guard case .publicText = self, opens(path) else { return nil }
            return
                "warning: the --archive-key file is a certificate, a public key or a keyring, so others may know this "
                + "archive's passphrase, and it holds every key of the cluster. Start a new archive with a real passphrase, "
                + "and delete this one"
        }

        private func opens(_ archive: String) -> Bool {
            let keys = ArchiveKeys(archive, self)
            return (0..<keys.newest).contains { keys.canOpen($0 + 1) }
        }

        private static func isPublic(_ text: [UInt8]) -> Bool {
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

        private static func firstLine(of bytes: [UInt8]) -> [UInt8] {
            Array(bytes.prefix { $0 != 0x0a && $0 != 0x0d })
        }

        /// The text without the differences that editors make: the kind of line ends, and their number at the end.
        private static func lines(of text: [UInt8]) -> [UInt8] {
            var bytes = Array(text.replacing([0x0d, 0x0a], with: [0x0a]))
            while bytes.last == 0x0a || bytes.last == 0x0d { bytes.removeLast() }
            return bytes
        }

        /// Also tries the passphrases with which existing archives may be encrypted: with a byte order mark, a whole
        /// UTF-16 file, or only the first line of a binary key.
        fileprivate func open(_ sealed: ByteBuffer) throws -> ByteBuffer {
            let (current, earlier): ([UInt8], [[UInt8]])
            switch self {
            case .privateKey(let text): return try SealedBytes.open(sealed, .privateKey(text))
            case .passphrase(let text): (current, earlier) = (text, [Self.byteOrderMark + text])
            case .keyFile(let file): (current, earlier) = (file, [Self.firstLine(of: file)])
            case .lines(let text, let file):
                let line = Self.firstLine(of: text)
                (current, earlier) = (
                    text, [line, Self.byteOrderMark + line, Self.firstLine(of: file), file]
                )
            case .markedText(let text, let file), .publicText(let text, let file):
                (current, earlier) = (text, [Self.firstLine(of: file), file, Self.byteOrderMark + text])
            }
            do {
                return try SealedBytes.open(sealed, .passphrase(current))
            } catch {
                for text in earlier {
                    if let key = try? SealedBytes.open(sealed, .passphrase(text)) { return key }
                }
                throw error
            }
        }

        /// The way in which a new key is encrypted.
        fileprivate func lock() throws -> SealedBytes.Lock {
            switch self {
            case .passphrase([]), .markedText([], _):
                throw StoreError(
                    .unsupported,
                    "the passphrase is empty; put it in the --archive-key file")
            case .passphrase(let bytes), .keyFile(let bytes), .markedText(let bytes, _), .lines(let bytes, _):
                return .passphrase(bytes)
            case .publicText:
                throw StoreError(
                    .unsupported,
                    "the --archive-key file is a certificate, a public key or a keyring, whose first line is no secret; "
                        + "pass a certificate with --recipient, or a file with a passphrase")
            case .privateKey:
                throw StoreError(
                    .unsupported,
                    "a private key cannot encrypt an archive; pass its certificate with --recipient")
            }
        }
    }

    private let directory: String
    private let secret: Secret?
    private var known: [UInt32: [UInt8]] = [:]

    package init(_ directory: String, _ secret: Secret?) {
        (self.directory, self.secret) = (directory, secret)
    }

    private func path(_ number: UInt32) -> String { "\(directory)/key-\(number)" }

    /// The newest key's number; 0 if the archive is not encrypted.
    package var newest: UInt32 {
        var number: UInt32 = 0
        while FileSystem.exists(path(number + 1)) { number += 1 }
        return number
    }

    /// Whether this process can decrypt the key with this number.
    package func canOpen(_ number: UInt32) -> Bool { number == 0 || (try? key(number)) != nil }

    private func key(_ number: UInt32) throws -> [UInt8] {
        if let key = known[number] { return key }
        guard let secret else {
            throw StoreError(
                .unsupported,
                "\(directory) is encrypted; pass the file with its passphrase or private key with --archive-key"
            )
        }
        let sealed = ByteBuffer(bytes: try FileBytes.read(path(number)))
        let key = try secret.open(sealed)
        known[number] = Array(key.readableBytesView)
        return Array(key.readableBytesView)
    }

    /// Creates a key. This object keeps it in memory, even if only the recipients can decrypt its file.
    /// - Parameter recipients: certificates in PEM format. Without any, the passphrase is used.
    package func make(for recipients: [[UInt8]]) throws -> UInt32 {
        let key = try SealedBytes.newKey()
        let lock: SealedBytes.Lock
        if !recipients.isEmpty {
            lock = .recipients(recipients)
        } else if let secret {
            lock = try secret.lock()
        } else {
            throw StoreError(.unsupported, "a new key needs a passphrase or recipients")
        }
        let number = newest + 1
        let file = try AppendedFile(path(number) + ".part", isTemporary: true)
        try file.append(SealedBytes.seal(ByteBuffer(bytes: key), lock))
        try file.move(to: path(number))
        // Frames in an existing file may use the key at once.
        try translated { try FileSystem.syncDirectory(directory) }
        known[number] = key
        return number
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
