import MonitorStore
import NIOCore

#if canImport(Glibc)
    import Glibc
#endif

/// Who can read an archive, and who reads it now.
///
/// Frames are sealed with a key of 32 random bytes. It stands in the archive itself, in `key-N`, where only the passphrase or a
/// recipient's private key opens it.
package final class ArchiveKeys {
    /// What people give to open an archive.
    package enum Secret: Sendable {
        case passphrase([UInt8])
        /// In PEM form.
        case privateKey([UInt8])
        /// A binary file, used in full.
        case keyFile([UInt8])

        /// The contents of a file: a private key, a binary key, or text with a passphrase in its first line.
        package init(contents: [UInt8]) {
            let isText =
                String(validating: contents, as: UTF8.self) != nil
                && contents.allSatisfy { $0 >= 0x20 || [0x09, 0x0a, 0x0d].contains($0) }
            if contents.firstRange(of: Array("PRIVATE KEY-----".utf8)) != nil {
                self = .privateKey(contents)
            } else {
                self = isText ? .passphrase(Self.firstLine(of: contents)) : .keyFile(contents)
            }
        }

        private static func firstLine(of bytes: [UInt8]) -> [UInt8] {
            Array(bytes.prefix { $0 != 0x0a && $0 != 0x0d })
        }

        fileprivate func open(_ sealed: ByteBuffer) throws -> ByteBuffer {
            switch self {
            case .passphrase(let text): return try SealedBytes.open(sealed, .passphrase(text))
            case .privateKey(let text): return try SealedBytes.open(sealed, .privateKey(text))
            case .keyFile(let bytes):
                // Older archives were sealed with the first line of a binary key only.
                return try (try? SealedBytes.open(sealed, .passphrase(bytes)))
                    ?? SealedBytes.open(sealed, .passphrase(Self.firstLine(of: bytes)))
            }
        }

        /// The lock for a new key.
        fileprivate func lock() throws -> SealedBytes.Lock {
            switch self {
            case .passphrase(let bytes) where bytes.isEmpty:
                throw StoreError(
                    .unsupported,
                    "the passphrase is empty; put it in the first line of the --archive-key file")
            case .passphrase(let bytes), .keyFile(let bytes): return .passphrase(bytes)
            case .privateKey:
                throw StoreError(
                    .unsupported,
                    "a private key cannot encrypt an archive; pass its certificate with --recipient")
            }
        }
    }

    private let folder: String
    private let secret: Secret?
    private var known: [UInt32: [UInt8]] = [:]

    package init(_ folder: String, _ secret: Secret?) {
        (self.folder, self.secret) = (folder, secret)
    }

    private func path(_ number: UInt32) -> String { "\(folder)/key-\(number)" }

    /// The newest key's number; 0 where nothing is encrypted.
    package var newest: UInt32 {
        var number: UInt32 = 0
        while access(path(number + 1), F_OK) == 0 { number += 1 }
        return number
    }

    /// Whether this process can read what is sealed with a key.
    package func canOpen(_ number: UInt32) -> Bool { number == 0 || (try? key(number)) != nil }

    private func key(_ number: UInt32) throws -> [UInt8] {
        if let key = known[number] { return key }
        guard let secret else {
            throw StoreError(
                .unsupported,
                "\(folder) is encrypted; pass the file with its passphrase or private key with --archive-key"
            )
        }
        let sealed = ByteBuffer(bytes: try FileBytes.read(path(number)))
        let key = try secret.open(sealed)
        known[number] = Array(key.readableBytesView)
        return Array(key.readableBytesView)
    }

    /// Makes a new key, which is known here until the process ends.
    /// - Parameter recipients: certificates in PEM form; none takes the passphrase.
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
        guard rename(file.path, path(number)) == 0 else { throw ArchiveError.system(path(number)) }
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

/// Small files, whole.
package enum FileBytes {
    private static let largest = 1 << 20

    package static func read(_ path: String) throws -> [UInt8] {
        guard let file = fopen(path, "r") else { throw ArchiveError.system(path) }
        defer { fclose(file) }
        var bytes = [UInt8](repeating: 0, count: largest)
        return Array(bytes[..<fread(&bytes, 1, largest, file)])
    }
}
