import CephEncoding
import CephTypes

/// The monitor implementation as its peers see it. Simulations also model the ceph-mon of each release.
public struct MonitorProgram: Hashable, Sendable {
    /// The newest release that the program supports.
    public var newest: CephRelease
    /// Whether the program is ceph-mon, whose release the cluster follows.
    public var isCephs: Bool

    public static let own = MonitorProgram(newest: .newest, isCephs: false)

    public init(newest: CephRelease, isCephs: Bool) {
        self.newest = newest
        self.isCephs = isCephs
    }

    /// The feature bits of the program's connections.
    public var features: CephFeatures { isCephs ? .all(of: newest) : .own }
    var monFeatures: MonFeatures { .supported(by: newest) }
}
