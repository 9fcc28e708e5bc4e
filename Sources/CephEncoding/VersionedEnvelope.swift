import NIOCore

// Ceph's struct envelope (ENCODE_START in src/include/encoding.h): version u8, the oldest version of a reader
// that can understand the record u8, length of the body u32, body. Records that are older than envelopes
// began with the version alone, or with version and compat; each record says since which version it has the
// other fields.

extension CephDecoder {
    /// Reads an envelope: `body` gets the version and a decoder that ends with the envelope. Fields after
    /// what `body` reads (a newer writer's) are skipped, or kept if the record is ``TailKeeping``.
    /// - Parameters:
    ///   - known: the newest version that `body` understands. An envelope that requires a newer reader is
    ///     refused by name.
    ///   - compatSince: the first version that has the compat byte (1 unless the record is that old).
    ///   - lengthSince: the first version that has the length. Before it, the body ends where it ends.
    ///   - name: the record's, for the error that refuses it; nil takes the result's type.
    ///   - body: reads the body.
    /// - Throws: ``CephDecodingError`` for a record that needs a newer reader, or is cut off; and what `body`
    ///   throws.
    @inlinable
    public mutating func versioned<R>(
        upTo known: UInt8, compatSince: UInt8 = 0, lengthSince: UInt8 = 0, named name: String? = nil,
        _ body: (UInt8, inout CephDecoder) throws -> R
    ) throws -> R {
        let head = try envelopeHead(known, compatSince, lengthSince, R.self, name)
        guard let length = head.length else { return try body(head.version, &self) }
        return try limited(to: length) { try body(head.version, &$0) }
    }

    /// Reads an envelope and keeps in the record what a newer writer has after what `body` reads.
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

    /// Runs `body` on the next `length` bytes alone, and skips those that it leaves.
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
    ///   - version: of the body.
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
        let length = UInt32(buffer.writerIndex - place - 4).littleEndian
        buffer.withVeryUnsafeMutableBytes { $0.storeBytes(of: length, toByteOffset: place, as: UInt32.self) }
    }
}
