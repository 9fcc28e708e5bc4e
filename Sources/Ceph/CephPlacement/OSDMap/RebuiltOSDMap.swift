import CephEncoding
import NIOCore

/// A full osdmap that is made from an earlier one and the incrementals since, as every daemon makes it
/// (`OSDMonitor::update_from_paxos`).
package struct RebuiltOSDMap {
    package private(set) var map: OSDMap
    /// The features with which the monitor has encoded this epoch.
    private var features: CephFeatures
    private var expectedCRC: UInt32?

    /// - Parameter incremental: returns the incremental of each of `epochs`, which follow the epoch of `earlier`.
    package init(
        from earlier: OSDMap, epochs: Range<UInt64>, incremental: (UInt64) throws -> OSDMap.Incremental
    ) throws {
        map = earlier
        features = earlier.encodingFeatures
        for epoch in epochs {
            let change = try incremental(epoch)
            try map.apply(change)
            if !change.encodeFeatures.isEmpty { features = change.encodeFeatures }
            expectedCRC = change.fullCRC
        }
    }

    package init(from previous: OSDMap, applying change: OSDMap.Incremental) throws {
        let epoch = UInt64(change.epoch)
        try self.init(from: previous, epochs: epoch..<epoch + 1) { _ in change }
    }

    /// The encoded map, and whether it has the checksum that the last incremental expects.
    package func encoded() -> (bytes: ByteBuffer, isVerified: Bool) {
        let (bytes, crc) = map.encodedWithCRC(features: features)
        return (bytes, crc != nil && crc == expectedCRC)
    }
}
