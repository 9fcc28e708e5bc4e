import CephCommon
import CephEncoding

/// One file system of an ``FSMap``.
public struct Filesystem: Hashable, Sendable {
    /// The id given to the file system of a map that predates support for several file systems.
    public static let anonymousID: Int32 = 0

    /// `fs_cluster_id_t`
    public var fscid: Int32
    public var mdsMap: MDSMap
    public var mirrorInfo: MirrorInfo
    public var unknownTail = UnknownTail.none

    public init(fscid: Int32 = -1, mdsMap: MDSMap = MDSMap(), mirrorInfo: MirrorInfo = MirrorInfo()) {
        self.fscid = fscid
        self.mdsMap = mdsMap
        self.mirrorInfo = mirrorInfo
    }
}

extension Filesystem: CephRecord, TailKeeping {
    public static let cephTypeName = "Filesystem"

    public init(from decoder: inout CephDecoder) throws {
        self = try decoder.versioned(upTo: 2, named: Self.cephTypeName) { version, body in
            var filesystem = Filesystem(fscid: try body.decode("fscid"))
            // The MDS map is nested in a bufferlist.
            filesystem.mdsMap = try body.field("mds_map") { outer in
                let length = try outer.count()
                return try outer.limited(to: length) { try MDSMap(from: &$0) }
            }
            if version >= 2 { filesystem.mirrorInfo = try body.decode("mirror_info") }
            return filesystem
        }
    }

    public func encode(into encoder: inout CephEncoder) {
        encoder.versioned([.nautilus: 1, .pacific: 2], compatible: 1, tail: unknownTail) { body in
            body.integer(fscid)
            body.lengthPrefixed { $0.encode(mdsMap) }
            body.encode(mirrorInfo, since: .pacific)
        }
    }

    public func dump(to formatter: inout CephFormatter) {
        formatter.dump("mdsmap", mdsMap)
        formatter.int("id", fscid)
        if mirrorInfo.isMirrored { formatter.dump("mirror_info", mirrorInfo) }
    }
}

extension Filesystem {
    /// The output of `ceph fs get` in the given release.
    public func text(at release: CephRelease) -> String {
        "Filesystem '\(mdsMap.fsName)' (\(fscid))\n\(mdsMap.text(at: release))"
            + (mirrorInfo.isMirrored ? "\(mirrorInfo)\n" : "")
    }
}
