import CephCluster
import CephCommon
import CephEncoding
import CephPlacement
import StoreModel

/// The reason why a version has no map.
package struct MapVersionError: Error, CustomStringConvertible {
    package let description: String
    init(_ description: String) { self.description = description }
}

/// Provides the full map of any version: the stored one, or one rebuilt from the nearest earlier full map.
package struct MapVersions {
    private let reader: any KeyValueReader

    package init(reader: any KeyValueReader) { self.reader = reader }

    /// The names of the available maps.
    package static let maps = [
        StorePrefix.monMap, StorePrefix.osdMap, StorePrefix.mdsMap, StorePrefix.mgr, StorePrefix.auth,
        "crushmap", StorePrefix.gateways,
    ]

    package func map(_ name: String, version: UInt64) throws -> any CephRecord & CephDumpable {
        switch name {
        case StorePrefix.monMap: try MonMap.decode(from: try reader.value(of: name, version))
        case StorePrefix.mdsMap: try FSMap.decode(from: try reader.value(of: name, version))
        case StorePrefix.mgr: try MgrMap.decode(from: try reader.value(of: name, version))
        case StorePrefix.gateways: try NVMeofMap.decode(from: try reader.value(of: name, version))
        case StorePrefix.osdMap: try osdMap(version)
        case "crushmap": try osdMap(version).crush
        case StorePrefix.auth: try auth(version)
        default:
            throw MapVersionError("unknown map '\(name)'; choose from: \(Self.maps.joined(separator: ", "))")
        }
    }

    package func osdMap(_ epoch: UInt64) throws -> OSDMap {
        try rebuilt(StorePrefix.osdMap, epoch, empty: OSDMap()) { earlier, epochs in
            try RebuiltOSDMap(from: earlier, epochs: epochs) { try change(StorePrefix.osdMap, $0) }.map
        }
    }

    package func auth(_ version: UInt64) throws -> AuthFull {
        try rebuilt(StorePrefix.auth, version, empty: AuthFull()) { earlier, versions in
            try versions.reduce(into: earlier) { try $0.apply(change(StorePrefix.auth, $1) as AuthVersion) }
        }
    }

    private func change<Change: CephRecord>(_ service: String, _ version: UInt64) throws -> Change {
        do {
            return try Change.decode(from: reader.value(of: service, version))
        } catch {
            throw MapVersionError("version \(version): \(error)")
        }
    }

    /// The stored full map of a version, if it can be read.
    private func full<Map: CephRecord>(_ service: String, _ version: UInt64) -> Map? {
        (try? reader.value(of: .full(service, version))).flatMap { try? Map.decode(from: $0) }
    }

    private func rebuilt<Map: CephRecord>(
        _ service: String, _ version: UInt64, empty: Map, apply: (Map, Range<UInt64>) throws -> Map
    ) throws -> Map {
        let versions = try reader.storedVersions(of: service)
        let stored = Set(versions)
        guard let last = versions.last, version <= last, version > 0 else {
            let range =
                versions.first.map { "the store has \($0) to \(versions.last ?? $0)" } ?? "the store has none"
            throw MapVersionError("there is no \(service) of version \(version): \(range)")
        }
        var start = version
        var map: Map? = full(service, start)
        while map == nil, start > 0, stored.contains(start) || start == version {
            start -= 1
            map = start == 0 ? empty : full(service, start)
        }
        guard let map else {
            throw MapVersionError(
                "cannot rebuild \(service) \(version): the store has no full map of it, and no earlier full map "
                    + "with all incrementals since")
        }
        do {
            return try apply(map, (start + 1)..<(version + 1))
        } catch {
            throw MapVersionError("cannot rebuild \(service) \(version): \(error)")
        }
    }
}
