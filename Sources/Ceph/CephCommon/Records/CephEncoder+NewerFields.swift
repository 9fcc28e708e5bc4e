import CephEncoding

extension CephEncoder {
    /// Encodes a record as `release` does, if it has fields that the encoder's own release lacks.
    ///
    /// Point releases and vendors backport fields, and monitors that are being upgraded write them before the cluster's release
    /// rises. A field that was read must survive the next version. Older programs skip it.
    package mutating func keepingFields(
        of release: CephRelease, if arePresent: Bool, _ body: (inout CephEncoder) -> Void
    ) {
        let own = level
        // Encodings before 16.2 are for peers that cannot read later ones.
        if arePresent, own >= .pacific { level = max(own, release) }
        body(&self)
        level = own
    }
}

extension UnknownTail {
    /// Whether the tail's writer is newer than the newest of these versions, so that the tail must follow all known fields.
    package func isNewer(than versions: RecordVersions) -> Bool {
        version(after: UInt16(versions.newest)) > versions.newest
    }
}
