import CephEncoding
import CephPlacement

#if canImport(Glibc)
    import Glibc
#endif

/// The rules for marking OSDs down, up, out and in.
package struct OSDStatePolicy: OSDMapComponent {
    let service: OSDMapService

    /// Whether a flag of the map, the OSD, its class or a bucket above it forbids a change
    /// (`OSDMap::is_nodown` and the like).
    /// - Parameter map: passed in so that a loop over many OSDs reads it only once.
    func isForbidden(_ osd: Int32, _ state: OSDState, _ flag: OSDMapFlags, in map: OSDMap) -> Bool {
        map.source(of: state, flag, for: osd, parents: service.facts.parents) != nil
    }

    package func mayMarkDown(_ osd: Int32) -> Bool {
        guard !isForbidden(osd, .noDown, .noDown, in: committed), service.facts.osds > 0 else { return false }
        let markedDown =
            pending.incremental.netMarkedDown(in: committed) + draft.incremental.netMarkedDown(in: committed)
        let up = service.facts.up - markedDown
        return Float(up) / Float(service.facts.osds) >= Float(settings.minUpRatio)
    }

    func mayMarkUp(_ osd: Int32) -> Bool { !isForbidden(osd, .noUp, .noUp, in: committed) }

    func mayMarkIn(_ osd: Int32) -> Bool { !isForbidden(osd, .noIn, .noIn, in: committed) }

    /// Whether enough OSDs are in for one more to be marked out (`can_mark_out`).
    /// - Parameter outside: the net number of OSDs that the next epoch marks out.
    func mayMarkOneOut(after outside: Int) -> Bool {
        service.facts.osds > 0
            && Float(service.facts.inside - outside) / Float(service.facts.osds) >= Float(settings.minInRatio)
    }

    /// Additional seconds of grace for an OSD that has been slow before. They shrink with time.
    func laggyGrace(_ info: OSDXInfo, after seconds: Double) -> Double {
        let decay = exp(seconds * log(0.5) / max(settings.laggyHalfLife, 1))
        return decay * Double(info.laggyInterval) * Double(info.laggyProbability)
    }
}
