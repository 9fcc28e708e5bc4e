import CephEncoding

// The names of MDS health metrics (src/messages/MMDSBeacon.h).

extension MDSHealth.Metric {
    private typealias Kind = (code: String, summary: String)

    /// The health check code and summary for each `MDS_HEALTH_*` number, starting at 1.
    private static let kinds: [Kind] = [
        ("MDS_TRIM", "%num% MDSs behind on trimming"),
        ("MDS_CLIENT_RECALL", "%num% clients failing to respond to cache pressure"),
        ("MDS_CLIENT_LATE_RELEASE", "%num% clients failing to respond to capability release"),
        (
            "MDS_CLIENT_RECALL_MANY",
            "%num% MDSs have many clients failing to respond to cache pressure"
        ),
        (
            "MDS_CLIENT_LATE_RELEASE_MANY",
            "%num% MDSs have many clients failing to respond to capability release"
        ),
        ("MDS_CLIENT_OLDEST_TID", "%num% clients failing to advance oldest client/flush tid"),
        (
            "MDS_CLIENT_OLDEST_TID_MANY",
            "%num% MDSs have clients failing to advance oldest client/flush tid"
        ),
        ("MDS_DAMAGE", "%num% MDSs report damaged metadata"),
        ("MDS_READ_ONLY", "%num% MDSs are read only"),
        ("MDS_SLOW_REQUEST", "%num% MDSs report slow requests"),
        ("MDS_CACHE_OVERSIZED", "%num% MDSs report oversized cache"),
        ("MDS_SLOW_METADATA_IO", "%num% MDSs report slow metadata IOs"),
        ("MDS_CLIENTS_LAGGY", "%num% client(s) laggy due to laggy OSDs"),
    ]

    /// The metrics added in release 18 and later.
    private static let kindsSinceReef: [Kind] = [
        ("MDS_CLIENTS_LAGGY_MANY", "%num% MDSs have many clients laggy due to laggy OSDs"),
        (
            "MDS_CLIENTS_BROKEN_ROOTSQUASH",
            "%num% MDS report clients with broken root_squash implementation"
        ),
    ]

    private static let kindsSinceTentacle: [Kind] = [
        ("MDS_ESTIMATED_REPLAY_TIME", "%num% estimated journal replay time")
    ]

    /// The last metric of each release is a hidden test metric, so its number has a different meaning in the
    /// next release.
    private static let dummy: Kind = ("MDS_DUMMY", "???")

    private func kind(at release: CephRelease) -> Kind {
        var kinds = Self.kinds
        if release >= .reef { kinds += Self.kindsSinceReef }
        if release >= .tentacle { kinds += Self.kindsSinceTentacle }
        kinds.append(Self.dummy)
        return kinds.indices.contains(Int(type) - 1) ? kinds[Int(type) - 1] : ("???", "???")
    }

    /// The health check that the metric belongs to; `???` if it is not known.
    /// - Parameter release: the cluster's release, because releases number their kinds differently.
    public func code(at release: CephRelease) -> String { kind(at: release).code }

    /// The check's summary; `%num%` stands for the number of metrics.
    public func summary(at release: CephRelease) -> String { kind(at: release).summary }

    /// Whether this is the test metric.
    func isDummy(at release: CephRelease) -> Bool { code(at: release) == Self.dummy.code }
}
