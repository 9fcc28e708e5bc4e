import CephEncoding
import NIOCore

/// Encodes the maps of successive epochs. A large cluster's map has megabytes and an epoch changes little, so unchanged
/// parts are copied from the previous encoding.
public struct OSDMapWriter {
    private struct Form: Equatable {
        var features: CephFeatures
        var osdPart: UInt8
    }

    private var last: OSDMap?
    private var form: Form?
    private var bytes = ByteBuffer()
    /// The byte ranges of the large parts.
    private var places: [PartialKeyPath<OSDMap>: Range<Int>] = [:]

    public init() {}

    /// The same as ``OSDMap/encodedWithCRC(features:)``.
    public mutating func write(_ map: OSDMap, features: CephFeatures) -> (bytes: ByteBuffer, crc: UInt32?) {
        let form = Form(features: features, osdPart: map.osdPartVersion(for: features))
        if form != self.form { places = [:] }
        self.form = form
        let result = map.encodedWithCRC(features: features, &self)
        (last, bytes) = (map, result.bytes)
        return result
    }

    /// Encodes a part of `map`, or copies its previous encoding if it is unchanged.
    mutating func part<Part: Equatable>(
        _ part: KeyPath<OSDMap, Part>, of map: OSDMap, into encoder: inout CephEncoder,
        _ write: (inout CephEncoder, Part) -> Void
    ) {
        let start = encoder.buffer.writerIndex
        let value = map[keyPath: part]
        if let place = places[part], let last, last[keyPath: part] == value,
            let known = bytes.getSlice(at: place.lowerBound, length: place.count)
        {
            encoder.buffer.writeImmutableBuffer(known)
        } else {
            write(&encoder, value)
        }
        places[part] = start..<encoder.buffer.writerIndex
    }
}

extension OSDMap {
    /// This map without the large parts that it shares with `other`. If both `other` and the result can be decoded, so
    /// can the whole map.
    public func withoutParts(of other: OSDMap) -> OSDMap {
        var rest = self
        func drop<Part: Equatable>(_ part: WritableKeyPath<OSDMap, Part>, _ nothing: Part) {
            if self[keyPath: part] == other[keyPath: part] { rest[keyPath: part] = nothing }
        }
        drop(\.pools, [:])
        drop(\.poolNames, [:])
        drop(\.osdStates, [])
        drop(\.osdWeights, [])
        drop(\.osdPrimaryAffinities, [])
        drop(\.osdInfos, [])
        drop(\.osdXInfos, [])
        drop(\.osdUUIDs, [])
        drop(\.clientAddresses, [])
        drop(\.clusterAddresses, [])
        drop(\.heartbeatBackAddresses, [])
        drop(\.heartbeatFrontAddresses, [])
        drop(\.crush, CrushMap())
        drop(\.pgTemp, [:])
        drop(\.primaryTemp, [:])
        drop(\.pgUpmap, [:])
        drop(\.pgUpmapItems, [:])
        drop(\.pgUpmapPrimaries, [:])
        drop(\.blocklist, AddressTable())
        drop(\.removedSnapsQueue, [:])
        return rest
    }
}
