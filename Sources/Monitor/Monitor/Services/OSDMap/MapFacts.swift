import CephTypes

/// Counts and CRUSH locations that require a full scan of the OSD map. They are cached per map, because every failure
/// report needs them.
final class MapFacts {
    let osds: Int
    let up: Int
    let inside: Int
    private let crush: CrushMap
    private(set) lazy var parents = CrushParents(crush)

    init(_ map: OSDMap) {
        (osds, up, inside) = (map.osdCount, map.upOSDCount, map.inOSDCount)
        crush = map.crush
    }
}
