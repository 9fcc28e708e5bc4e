import CephCluster
import CephCommon
import CephEncoding
import NIOCore
import Testing

/// The FSMap versions of a real 16.2.15 cluster whose three MDS daemons were started, promoted, stopped,
/// failed and killed. Each has the health checks that its monitor stored.
struct FSMapLife {
    struct Version {
        var map: FSMap
        var bytes: ByteBuffer
        var health: HealthCheckMap
    }

    let versions: [UInt32: Version]

    init() throws {
        var file = try ClusterFixtures.bytes("live/fsmap-life.bin")
        func number() throws -> UInt32 {
            let read = file.readInteger(endianness: .little, as: UInt32.self)
            return try #require(read)
        }
        func slice() throws -> ByteBuffer {
            let read = file.readSlice(length: Int(try number()))
            return try #require(read)
        }
        let count = try number()
        var versions: [UInt32: Version] = [:]
        for _ in 0..<count {
            let epoch = try number()
            let bytes = try slice()
            versions[epoch] = Version(
                map: try FSMap.decode(from: bytes), bytes: bytes,
                health: try HealthCheckMap.decode(from: try slice()))
        }
        self.versions = versions
    }

    /// The pending map from which version `epoch` was made, and the resulting version.
    func pending(_ epoch: UInt32) throws -> (before: FSMap, after: Version) {
        var before = try #require(versions[epoch - 1]).map
        before.completeCompat()
        before.epoch = epoch
        return (before, try #require(versions[epoch]))
    }
}

/// Encodes a pending map with the timestamps of the real monitor.
func committed(_ map: FSMap, at after: FSMapLife.Version) -> ByteBuffer {
    var copy = map
    for (fscid, filesystem) in after.map.filesystems where copy.filesystems[fscid]?.mdsMap.epoch == map.epoch
    {
        copy.filesystems[fscid]?.mdsMap.modified = filesystem.mdsMap.modified
    }
    return copy.encoded()
}
