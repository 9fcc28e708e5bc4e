import CephCommon
import CephEncoding
import CephTypes
import MonitorStore
import NIOCore

/// A stored value as a record: a map, a counter, or a transaction of the Paxos log.
struct DecodedValue {
    let typeName: String
    private let contents: any CephDumpable

    /// - Returns: nil if no type is known for the key.
    init?(_ value: ByteBuffer, of key: StoreKey) throws {
        guard Self.isPaxosVersion(key) else {
            guard let record = try StoredValues.decode(value, prefix: key.prefix, key: key.key) else {
                return nil
            }
            typeName = type(of: record).cephTypeName
            contents = record
            return
        }
        typeName = StoreTransaction.cephTypeName
        contents = ShownTransaction(
            try CephDecoder.decode(StoreTransaction.self, from: value, named: "paxos/\(key.key)"), .all,
            isDecoded: true)
    }

    static func isKnown(_ key: StoreKey) -> Bool {
        isPaxosVersion(key) || StoredValues.type(prefix: key.prefix, key: key.key) != nil
    }

    static func isPaxosVersion(_ key: StoreKey) -> Bool {
        key.prefix == StorePrefix.paxos && UInt64(key.key) != nil
    }

    /// Dumps a decoded value. A decoding error is printed in its place, and the output continues.
    static func dump(_ value: ByteBuffer, of key: StoreKey, to formatter: inout CephFormatter) {
        do {
            guard let decoded = try DecodedValue(value, of: key) else { return }
            formatter.string("record", decoded.typeName)
            formatter.dump("value", decoded.contents)
        } catch {
            formatter.string("error", "\(error)")
        }
    }

    /// Writes a value's type and contents as text, or a line that says why it cannot be decoded.
    /// - Returns: whether the value was decoded.
    static func write(_ value: UnsafeRawBufferPointer, of key: StoreKey, to output: inout Output) throws
        -> Bool
    {
        let decoded: DecodedValue?
        do {
            decoded = try DecodedValue(ByteBuffer(bytes: value), of: key)
        } catch {
            try output.line("cannot decode: \(error)")
            return false
        }
        guard let decoded else { return false }
        var formatter = CephFormatter.strict(.jsonPretty)
        formatter.dump("value", decoded.contents)
        try output.write("\(decoded.typeName) \(formatter.text)\n")
        return true
    }
}
