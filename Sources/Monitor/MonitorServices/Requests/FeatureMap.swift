import CephCommon
import CephEncoding
import CephPlacement
import NIOCore

/// The number of peers by kind and by features (`FeatureMap` in src/mon/mon_types.h).
package struct FeatureMap: Hashable, Sendable {
    /// By entity type, then by feature bits.
    private var counts: CephMap<UInt32, CephMap<UInt64, UInt64>> = [:]

    package init() {}

    /// The number of peers of a kind by their feature bits.
    subscript(type: EntityType) -> CephMap<UInt64, UInt64> { counts[type.rawValue] ?? [:] }

    package mutating func add(_ type: EntityType, _ features: CephFeatures) {
        counts[type.rawValue, default: [:]][features.rawValue, default: 0] += 1
    }

    package mutating func add(_ group: ClientGroup) {
        counts[group.type.rawValue, default: [:]][group.features.rawValue, default: 0] &+= UInt64(
            clamping: group.count)
    }

    package mutating func add(_ other: FeatureMap) {
        for (type, groups) in other.counts {
            for (features, count) in groups { counts[type, default: [:]][features, default: 0] &+= count }
        }
    }
}

extension FeatureMap: CephCodable {
    package init(from decoder: inout CephDecoder) throws {
        counts = try decoder.versioned(upTo: 1) { _, body in try body.decode("m") }
    }

    package func encode(into encoder: inout CephEncoder) {
        encoder.versioned(1, compatible: 1) { $0.encode(counts) }
    }
}

extension FeatureMap: CephDumpable {
    package func dump(to formatter: inout CephFormatter) {
        for (type, groups) in counts {
            formatter.array(EntityType(rawValue: type).name) { list in
                for (features, count) in groups {
                    list.object("group") {
                        $0.string("features", "0x" + String(features, radix: 16))
                        $0.string(
                            "release", CephFeatures(rawValue: features).namedRelease(at: $0.release).name)
                        $0.int("num", count)
                    }
                }
            }
        }
    }
}

extension CephRelease {
    /// The client features of a release, as known to monitors of release `level` (`ceph_release_features`).
    func clientFeatures(at release: CephRelease) -> CephFeatures {
        let steps: [(CephRelease, CephFeatures)] = [
            (.unknown, .crushTunables), (.dumpling, [.crushTunables2, .osdHashPsPool]),
            (.firefly, [.crushTunables3, .osdPrimaryAffinity, .osdCachePool]), (.hammer, .crushV4),
            (.jewel, .crushTunables5), (.kraken, .msgAddr2), (.luminous, .crushChooseArgs),
            // These two add pg_upmap_primaries and MSR (multi-step retry) CRUSH rules.
            (.reef, .serverReef), (.squid, .crushMSR),
        ]
        return steps.filter { $0.0 <= self && $0.0 <= release }.reduce(into: []) { $0.formUnion($1.1) }
    }
}

extension CephFeatures {
    /// The release that clients with these features are reported as, by monitors of release `level`
    /// (`ceph_release_from_features`). 16.2 reports nothing newer than luminous, and 20 nothing newer than
    /// squid.
    package func namedRelease(at release: CephRelease) -> CephRelease {
        let known = (CephRelease.argonaut.rawValue...CephRelease.newest.rawValue).map(CephRelease.init)
        let able = known.prefix { contains($0.clientFeatures(at: release)) }
        guard let last = able.last?.clientFeatures(at: release) else { return .unknown }
        return able.first { $0.clientFeatures(at: release) == last } ?? .unknown
    }
}

/// Connected peers of one type with the same features, as `ceph features` lists them.
package struct ClientGroup: Sendable {
    package let type: EntityType
    package let features: CephFeatures
    package let count: Int

    package init(type: EntityType, features: CephFeatures, count: Int) {
        (self.type, self.features, self.count) = (type, features, count)
    }
}
