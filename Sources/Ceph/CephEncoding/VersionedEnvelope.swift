import NIOCore

// Ceph's struct envelope (ENCODE_START in src/include/encoding.h) consists of a u8 version, a u8 compat
// version (the oldest decoder that understands the record), a u32 body length, and the body. Records that
// predate envelopes began with only the version, or with version and compat; each such record states the
// version that introduced the other fields.

extension CephDecoder {
    /// Reads an envelope and passes `body` the version and a decoder limited to the envelope. Fields that a
    /// newer writer appended are skipped, or kept if the record is ``TailKeeping``.
    /// - Parameters:
    ///   - known: the newest version that `body` understands. An envelope that requires a newer decoder is
    ///     rejected with an error that names the record.
    ///   - compatSince: the first version that has the compat byte (1 unless the record is that old).
    ///   - lengthSince: the first version that has the length field. Older bodies have no explicit end.
    ///   - name: the record's name in errors; nil uses the name of the result type.
    ///   - body: reads the body.
    /// - Throws: ``CephDecodingError`` if the record is truncated or needs a newer decoder, and any error
    ///   from `body`.
    @inlinable
    public mutating func versioned<R>(
        upTo known: UInt8, compatSince: UInt8 = 0, lengthSince: UInt8 = 0, named name: String? = nil,
        _ body: (UInt8, inout CephDecoder) throws -> R
    ) throws -> R {
        let head = try envelopeHead(known, compatSince, lengthSince, R.self, name)
        guard let length = head.length else { return try body(head.version, &self) }
        return try limited(to: length) { try body(head.version, &$0) }
    }

    /// Reads an envelope, and stores any fields that `body` leaves unread in the record's unknown tail.
    public mutating func versioned<R: TailKeeping>(
        upTo known: UInt8, compatSince: UInt8 = 0, lengthSince: UInt8 = 0, named name: String? = nil,
        _ body: (UInt8, inout CephDecoder) throws -> R
    ) throws -> R {
        let head = try envelopeHead(known, compatSince, lengthSince, R.self, name)
        guard let length = head.length else { return try body(head.version, &self) }
        return try limited(to: length) {
            var record = try body(head.version, &$0)
            let tail = $0.unknownTail(
                version: UInt16(head.version), compatible: head.compatible, known: UInt16(known))
            if !tail.isEmpty { record.unknownTail = tail }
            return record
        }
    }

    /// The fields before an envelope's body. `length` is nil if the version has none.
    @usableFromInline
    struct EnvelopeHead {
        @usableFromInline var version: UInt8
        var compatible: UInt8 = 0
        @usableFromInline var length: Int?
    }

    @usableFromInline
    mutating func envelopeHead(
        _ known: UInt8, _ compatSince: UInt8, _ lengthSince: UInt8, _ type: Any.Type, _ name: String?
    ) throws -> EnvelopeHead {
        let at = offset
        var head = EnvelopeHead(version: try integer())
        if head.version >= compatSince {
            head.compatible = try integer()
            guard head.compatible <= known else {
                throw CephDecodingError(
                    offset: at,
                    reason: "\(name ?? String(describing: type)) version \(head.version) needs a reader of "
                        + "version \(head.compatible), this one knows up to \(known)")
            }
        }
        if head.version >= lengthSince { head.length = Int(try integer(UInt32.self)) }
        return head
    }

    /// Runs `body` on only the next `length` bytes, then skips any of them that it left unread.
    @inlinable
    public mutating func limited<R>(
        to length: Int, _ body: (inout CephDecoder) throws -> R
    ) throws -> R {
        guard length <= remaining, length >= 0 else { throw tooShort(forEnvelopeOf: length) }
        let outerEnd = end
        end = position + length
        let innerEnd = end
        let result = try body(&self)
        position = innerEnd
        end = outerEnd
        return result
    }

    @usableFromInline
    func tooShort(forEnvelopeOf length: Int) -> CephDecodingError {
        failure("an envelope of \(length) bytes, but only \(remaining) are left")
    }
}

extension CephEncoder {
    /// Writes an envelope around the output of `body`.
    /// - Parameters:
    ///   - version: the version of the body's encoding.
    ///   - compatible: the oldest version of a reader that can understand the record.
    ///   - body: writes the body.
    @inlinable
    public mutating func versioned(
        _ version: UInt8, compatible: UInt8, _ body: (inout CephEncoder) -> Void
    ) {
        integer(UInt16(version) | UInt16(compatible) << 8)
        lengthPrefixed(body)
    }

    /// Writes the output of `body` after its 32-bit length.
    @inlinable
    public mutating func lengthPrefixed(_ body: (inout CephEncoder) -> Void) {
        let place = buffer.writerIndex
        integer(UInt32(0))
        body(&self)
        buffer.overwrite(littleEndian: UInt32(buffer.writerIndex - place - 4), at: place)
    }
}
