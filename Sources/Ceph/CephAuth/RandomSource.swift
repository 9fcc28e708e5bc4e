import CephCluster
import CephEncoding
import Glibc
import Synchronization

/// The source of challenges, nonces and keys: the system's generator in a daemon, a seeded one in a simulation.
package struct RandomSource: RandomNumberGenerator, Sendable {
    private let word: @Sendable () -> UInt64

    package init(_ word: @escaping @Sendable () -> UInt64) { self.word = word }

    package static let system = RandomSource { systemWords.withLock { $0.take() } }

    private static let systemWords = Mutex(SystemWords())

    package func next() -> UInt64 { word() }
}

/// Random numbers from the kernel, fetched in batches because one authentication needs more than a dozen.
private struct SystemWords {
    /// `getentropy` returns at most 256 bytes.
    private var words = [UInt64](repeating: 0, count: 32)
    private var left = 0

    mutating func take() -> UInt64 {
        if left == 0 {
            // Sound: the 32 words have 256 bytes.
            guard unsafe getentropy(&words, 256) == 0 else {
                return UInt64.random(in: .min ... .max)
            }
            left = words.count
        }
        left -= 1
        // Erase the word, because it may become key material.
        defer { words[left] = 0 }
        return words[left]
    }
}

extension RandomNumberGenerator {
    mutating func bytes(_ count: Int) -> [UInt8] {
        var result: [UInt8] = []
        result.reserveCapacity(count)
        while result.count < count {
            let word = next()
            for shift in stride(from: 0, to: 64, by: 8) where result.count < count {
                result.append(UInt8(truncatingIfNeeded: word >> shift))
            }
        }
        return result
    }
}

extension CryptoKey {
    /// Generates a key. An unknown kind yields an ``Kind/aes`` key.
    package static func generate(
        _ kind: Kind = .aes, now: UTime, using random: inout some RandomNumberGenerator
    ) -> CryptoKey {
        guard kind == .aes256k else { return CryptoKey(aes: (random.next(), random.next()), created: now) }
        let secret = random.bytes(AES256K.secretSize)
        return CryptoKey(kind: kind, created: now, secret: secret) ?? CryptoKey()
    }
}
