import CephEncoding

extension CephDecoder {
    /// Reads the envelope of a record whose older encodings began with a u16 version
    /// (`DECODE_START_LEGACY_COMPAT_LEN_16`). The second byte is either the compat version or the high byte
    /// of an old version, which is always 0.
    package mutating func versioned16<R: TailKeeping>(
        upTo known: UInt8, envelopeSince: UInt8, named name: String,
        _ body: (UInt8, inout CephDecoder) throws -> R
    ) throws -> R {
        let at = offset
        let version = try integer(UInt8.self)
        guard version >= envelopeSince else {
            try skip(1)
            return try body(version, &self)
        }
        let compatible = try integer(UInt8.self)
        guard compatible <= known else {
            throw CephDecodingError(
                offset: at,
                reason:
                    "\(name) version \(version) needs a reader of version \(compatible), this one knows up to \(known)"
            )
        }
        let length = Int(try integer(UInt32.self))
        return try limited(to: length) {
            var record = try body(version, &$0)
            let tail = $0.unknownTail(
                version: UInt16(version), compatible: compatible, known: UInt16(known))
            if !tail.isEmpty { record.unknownTail = tail }
            return record
        }
    }
}
