import CephEncoding

/// A record that lists its fields once; decoding, encoding and dumping all follow from that list:
///
///     extension HealthMute: SimpleRecord {
///         public static let cephTypeName = "health_mute_t"
///
///         public mutating func fields<List: RecordFields>(_ list: inout List) throws(List.Failure) {
///             try list.field("code", &code)
///             try list.field("ttl", &expires, shown: !expires.isZero)
///             try list.field("sticky", &isSticky, since: .octopus)
///         }
///     }
///
/// If Ceph dumps the fields in a different order, the record implements its own `dump(to:)`.
public protocol SimpleRecord: CephCodable, CephDumpable, RecordField, TailKeeping, Sendable {
    /// Ceph's C++ name.
    static var cephTypeName: String { get }
    /// The encoding version that each release writes; 1 by default.
    static var versions: RecordVersions { get }
    /// The oldest decoder version that can read the record.
    static var compatible: UInt8 { get }

    init()
    /// Passes each field to `list`, in encoding order.
    mutating func fields<List: RecordFields>(_ list: inout List) throws(List.Failure)
}

/// A visitor of a record's fields: a decoder, an encoder or a formatter.
public protocol RecordFields {
    associatedtype Failure: Error

    /// Visits one field.
    /// - Parameters:
    ///   - name: Ceph's name for the field, used in errors and dumps.
    ///   - release: the first release that encodes and dumps the field.
    ///   - isShown: false for a field that dumps leave out.
    mutating func field(
        _ name: StaticString, _ value: inout some RecordField, since release: CephRelease, shown isShown: Bool
    ) throws(Failure)

    /// Visits a list, which is dumped as an array of items named `element`.
    mutating func list<Values: CephCodable & Sequence>(
        _ name: StaticString, each element: StaticString, _ values: inout Values, since release: CephRelease
    ) throws(Failure) where Values.Element: RecordField
}

extension RecordFields {
    public mutating func field(
        _ name: StaticString, _ value: inout some RecordField, since release: CephRelease = .unknown
    ) throws(Failure) {
        try field(name, &value, since: release, shown: true)
    }

    public mutating func field(
        _ name: StaticString, _ value: inout some RecordField, shown isShown: Bool
    ) throws(Failure) {
        try field(name, &value, since: .unknown, shown: isShown)
    }

    public mutating func list<Values: CephCodable & Sequence>(
        _ name: StaticString, each element: StaticString, _ values: inout Values
    ) throws(Failure) where Values.Element: RecordField {
        try list(name, each: element, &values, since: .unknown)
    }
}

extension SimpleRecord {
    public static var versions: RecordVersions { [.unknown: 1] }
    public static var compatible: UInt8 { 1 }

    public init(from decoder: inout CephDecoder) throws {
        let versions = Self.versions
        self = try decoder.versioned(upTo: versions.newest, named: Self.cephTypeName) { version, body in
            var record = Self()
            var reader = FieldReader(decoder: body, version: version, versions: versions)
            defer { body = reader.decoder }
            try record.fields(&reader)
            return record
        }
    }

    public func encode(into encoder: inout CephEncoder) {
        // `fields` is mutating only because the decoder needs that; encoding and dumping leave the copy
        // unchanged.
        var copy = self
        encoder.versioned(Self.versions, compatible: Self.compatible, tail: unknownTail) { copy.fields(&$0) }
    }

    public func dump(to formatter: inout CephFormatter) {
        var copy = self
        copy.fields(&formatter)
    }

    public func dump(as name: StaticString, to formatter: inout CephFormatter) {
        formatter.dump(name.description, self)
    }
}

/// Decodes the fields that are present in the encoded version.
private struct FieldReader: RecordFields {
    var decoder: CephDecoder
    let version: UInt8
    let versions: RecordVersions

    private func has(_ release: CephRelease) -> Bool { release == .unknown || version >= versions[release] }

    mutating func field<Value: RecordField>(
        _ name: StaticString, _ value: inout Value, since release: CephRelease, shown: Bool
    ) throws {
        if has(release) { value = try decoder.decode(name) }
    }

    mutating func list<Values: CephCodable & Sequence>(
        _ name: StaticString, each: StaticString, _ values: inout Values, since release: CephRelease
    ) throws where Values.Element: RecordField {
        if has(release) { values = try decoder.decode(name) }
    }
}

extension CephEncoder: RecordFields {
    public mutating func field(
        _ name: StaticString, _ value: inout some RecordField, since release: CephRelease, shown: Bool
    ) throws(Never) {
        encode(value, since: release)
    }

    public mutating func list<Values: CephCodable & Sequence>(
        _ name: StaticString, each element: StaticString, _ values: inout Values, since release: CephRelease
    ) throws(Never) where Values.Element: RecordField {
        encode(values, since: release)
    }
}

extension CephFormatter: RecordFields {
    public mutating func field(
        _ name: StaticString, _ value: inout some RecordField, since first: CephRelease, shown: Bool
    ) throws(Never) {
        if shown, release >= first { value.dump(as: name, to: &self) }
    }

    public mutating func list<Values: CephCodable & Sequence>(
        _ name: StaticString, each element: StaticString, _ values: inout Values, since first: CephRelease
    ) throws(Never) where Values.Element: RecordField {
        guard release >= first else { return }
        array(name.description) { for value in values { value.dump(as: element, to: &$0) } }
    }
}
