/// The kinds of entries: LevelDB has the first two (RocksDB db/dbformat.h).
enum EntryKind {
    static let deletion: UInt8 = 0
    static let value: UInt8 = 1
    static let merge: UInt8 = 2
    /// Deletes a key that was written only once. Readers treat it like any other deletion.
    static let singleDeletion: UInt8 = 7
    static let rangeDeletion: UInt8 = 15

    /// Describes an unsupported entry kind for error messages.
    static func name(of kind: UInt8) -> String {
        switch kind {
        case merge: "a merge operand, which only the program that wrote it can apply"
        case 0x11: "a value in a blob file, which is not supported"
        case 0x14: "a deletion with a timestamp, which is not supported"
        case 0x16: "a wide-column entity, which is not supported"
        case 0x18: "a value with a write time, which is not supported"
        default: "an entry of unknown kind \(kind)"
        }
    }

    /// Whether RocksDB has entries of that kind.
    static func isKnown(_ kind: UInt8) -> Bool {
        [deletion, value, merge, singleDeletion, 0x11, 0x14, 0x16, 0x18].contains(kind)
    }
}

/// The largest sequence number: it shares eight bytes with the entry's kind.
let maximumSequence: UInt64 = (1 << 56) - 1

/// A borrowed internal key: the user's key, and the trailer `sequence << 8 | kind`.
///
/// Internal keys are ordered by user key ascending, then by trailer descending, so that the newest
/// entry of a key comes first.
struct InternalKeyView: ~Escapable {
    let userKey: Span<UInt8>
    var trailer: UInt64

    @inline(__always) @_lifetime(copy userKey)
    init(userKey: Span<UInt8>, trailer: UInt64) {
        self.userKey = userKey
        self.trailer = trailer
    }

    /// Splits an encoded internal key. The caller has checked that it has at least 8 bytes.
    @inline(__always) @_lifetime(copy encoded)
    init(encoded: Span<UInt8>) {
        userKey = encoded.extracting(droppingLast: 8)
        trailer = encoded.fixed64(at: encoded.count - 8)
    }

    /// Negative, zero or positive as `self` sorts before, with or after `other`.
    @inline(__always)
    func compare(_ other: InternalKeyView) -> Int {
        let order = userKey.compare(other.userKey)
        if order != 0 { return order }
        return trailer > other.trailer ? -1 : (trailer < other.trailer ? 1 : 0)
    }
}

/// An internal key that owns its bytes: a bound of a table in the MANIFEST, or the target of a seek.
struct InternalKey: Sendable {
    let userKey: [UInt8]
    let trailer: UInt64

    init(userKey: [UInt8], trailer: UInt64) { (self.userKey, self.trailer) = (userKey, trailer) }

    /// Nil if the bytes are too few to hold a trailer.
    init?(encoded: Span<UInt8>) {
        guard encoded.count >= 8 else { return nil }
        let view = InternalKeyView(encoded: encoded)
        self.init(userKey: Array(copying: view.userKey), trailer: view.trailer)
    }

    var view: InternalKeyView {
        @inline(__always) @_lifetime(borrow self) borrowing get {
            InternalKeyView(userKey: userKey.span, trailer: trailer)
        }
    }

    func compare(_ other: InternalKey) -> Int { view.compare(other.view) }

    func compare(_ other: InternalKeyView) -> Int { view.compare(other) }
}
