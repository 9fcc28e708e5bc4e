import CephEncoding

/// A type that can be a field of a ``SimpleRecord``: it can be encoded, and dumped under a name.
public protocol RecordField: CephCodable {
    func dump(as name: StaticString, to formatter: inout CephFormatter)
}

extension RecordField where Self: BinaryInteger {
    public func dump(as name: StaticString, to formatter: inout CephFormatter) {
        formatter.int(name.description, self)
    }
}
extension UInt8: RecordField {}
extension UInt16: RecordField {}
extension UInt32: RecordField {}
extension UInt64: RecordField {}
extension Int32: RecordField {}
extension Int64: RecordField {}

extension Bool: RecordField {
    public func dump(as name: StaticString, to formatter: inout CephFormatter) {
        formatter.bool(name.description, self)
    }
}

extension Double: RecordField {
    public func dump(as name: StaticString, to formatter: inout CephFormatter) {
        formatter.float(name.description, self)
    }
}

extension String: RecordField {
    public func dump(as name: StaticString, to formatter: inout CephFormatter) {
        formatter.string(name.description, self)
    }
}

/// A field that is dumped as its description.
public protocol StreamedField: RecordField, CustomStringConvertible {}

extension StreamedField {
    public func dump(as name: StaticString, to formatter: inout CephFormatter) {
        formatter.stream(name.description, self)
    }
}
extension UTime: StreamedField {}
extension HealthStatus: StreamedField {}

/// A string map is dumped as an object with one member per key.
extension CephMap: RecordField where Key == String, Value == String {
    public func dump(as name: StaticString, to formatter: inout CephFormatter) {
        formatter.object(name.description) { for (key, value) in self { $0.string(key, value) } }
    }
}
