/// A part of a store's files that cannot be read.
public struct LostPart: Sendable, CustomStringConvertible {
    /// The file's name, such as "store.db/000006.log".
    public let file: String
    /// The offset of the part's first byte, if known.
    public let offset: Int?
    /// The reason why the part cannot be read.
    public let reason: String
    /// The keys that were written or deleted there, as far as their names can be read.
    public let keys: [[UInt8]]
    /// For a part of a table, the readable keys before and after it in that table, if there are any.
    package internal(set) var after: [UInt8]?
    package internal(set) var before: [UInt8]?

    init(file: String, offset: Int? = nil, reason: String, keys: [[UInt8]] = []) {
        (self.file, self.offset, self.reason, self.keys) = (file, offset, reason, keys)
    }

    init(_ error: DatabaseReaderError) {
        self.init(file: error.file, offset: error.offset, reason: error.reason)
    }

    public var description: String {
        guard let offset else { return "\(file): \(reason)" }
        return "\(file): at byte \(offset): \(reason)"
    }
}

/// Recovers the names of a monitor's keys from the bytes of a corrupt log. It looks for an operation type, a
/// key length, and a key made of two printable parts separated by one zero byte.
enum LostNames {
    private static let longest = 1000
    private static let most = 10_000

    static func keys(in bytes: Span<UInt8>) -> [[UInt8]] {
        var keys: [[UInt8]] = []
        var seen: Set<[UInt8]> = []
        var index = 0
        while index + 4 < bytes.count, keys.count < most {
            defer { index += 1 }
            guard bytes[index] <= 1 else { continue }
            var reader = ByteReader(bytes, from: index + 1)
            guard let range = reader.lengthPrefixed(), isKey(bytes.extracting(range)) else { continue }
            index += range.count + 1
            let key = Array(copying: bytes.extracting(range))
            if seen.insert(key).inserted { keys.append(key) }
        }
        return keys
    }

    private static func isKey(_ bytes: Span<UInt8>) -> Bool {
        guard (3...longest).contains(bytes.count), let zero = bytes.indices.first(where: { bytes[$0] == 0 }),
            zero > 1,
            zero + 1 < bytes.count
        else { return false }
        return bytes.indices.allSatisfy { $0 == zero || (0x20..<0x7f).contains(bytes[$0]) }
    }
}
