import CephCluster
import CephEncoding
import NIOCore

/// Signs the messages of one msgr v1 connection (src/auth/cephx/CephxSessionHandler.cc).
package struct MessageSigner: Hashable, Sendable {
    /// The fields of a message's header and footer that a signature covers.
    package struct Subject: Hashable, Sendable {
        package var headerCRC: UInt32
        package var frontCRC: UInt32
        package var middleCRC: UInt32
        package var dataCRC: UInt32
        package var frontLength: UInt32
        package var middleLength: UInt32
        package var dataLength: UInt32
        /// The sequence number. Only its lower 32 bits are signed.
        package var sequence: UInt64

        package init(
            headerCRC: UInt32, frontCRC: UInt32, middleCRC: UInt32, dataCRC: UInt32, frontLength: UInt32,
            middleLength: UInt32, dataLength: UInt32, sequence: UInt64
        ) {
            self.headerCRC = headerCRC
            self.frontCRC = frontCRC
            self.middleCRC = middleCRC
            self.dataCRC = dataCRC
            self.frontLength = frontLength
            self.middleLength = middleLength
            self.dataLength = dataLength
            self.sequence = sequence
        }
    }

    private let key: CryptoKey
    /// Whether the signature also covers the lengths and the sequence number, as it does since 13.2.
    private let isVersion2: Bool

    /// - Parameters:
    ///   - key: the connection's session key.
    ///   - features: the features that both sides support.
    /// - Returns: nil if messages on this connection are not signed.
    package init?(key: CryptoKey?, features: CephFeatures, policy: AuthPolicy) {
        guard let key, !key.isEmpty, features.contains(.msgAuth), policy.signsMessages else { return nil }
        self.key = key
        isVersion2 = features.contains(.cephxV2)
    }

    /// Computes the footer's `sig`. A signed footer also has the flag `CEPH_MSG_FOOTER_SIGNED`.
    package func signature(of subject: Subject) throws(AuthError) -> UInt64 {
        isVersion2 ? try signature2(of: subject) : try signature1(of: subject)
    }

    private func signature1(of subject: Subject) throws(AuthError) -> UInt64 {
        var encoder = CephEncoder()
        for crc in [subject.headerCRC, subject.frontCRC, subject.middleCRC, subject.dataCRC] {
            encoder.integer(crc)
        }
        // The four checksums are encrypted as a bufferlist; the first word of the ciphertext is the
        // signature.
        return try key.signature(of: CryptoKey.envelope(encoder.buffer), words: 1)
    }

    private func signature2(of subject: Subject) throws(AuthError) -> UInt64 {
        var encoder = CephEncoder()
        encoder.integer(subject.headerCRC)
        encoder.integer(subject.frontCRC)
        encoder.integer(subject.frontLength)
        encoder.integer(subject.middleCRC)
        encoder.integer(subject.middleLength)
        encoder.integer(subject.dataCRC)
        encoder.integer(subject.dataLength)
        encoder.integer(UInt32(truncatingIfNeeded: subject.sequence))
        // The signature excludes the padding block.
        return try key.signature(of: encoder.buffer, words: 4)
    }
}
