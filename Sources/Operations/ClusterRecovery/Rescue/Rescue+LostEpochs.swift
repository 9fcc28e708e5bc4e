import CephPlacement

// An OSD that has been down learns from the osdmaps that other OSDs have accepted writes for its PGs. Without those epochs, it
// serves its old data. Monitors trim epochs only when all PGs are clean, but a recovery can lose any epoch.

extension Rescue.Inputs {
    /// The OSDs that may have been down during lost epochs, and that would skip them to reach `maps`.
    func outdatedOSDs(of maps: OSDMapSource) -> [Int32] {
        guard maps.lacksEarlierEpochs else { return [] }
        let map = maps.map
        return map.osdNumbers.filter { osd in
            let info = map.osdInfos[Int(osd)]
            guard map.exists(osd), !map.state(of: osd).contains(.destroyed), info.upFrom > 0 else {
                return false
            }
            // An OSD that was not read has at least the epoch in which it last activated a PG as its primary.
            let known = seen.first { $0.osd == osd }?.map.epoch ?? info.upThru
            // An OSD is marked up before it has the maps, so a boot counts only if the OSD has seen it.
            let wasRunning = info.upFrom <= known && (map.isUp(osd) || info.downAt >= maps.first)
            return !wasRunning && UInt64(known) + 1 < maps.first
        }
    }
}

extension Rescue {
    /// Reports the OSDs that are kept out only because they would skip epochs.
    var lostEpochs: [RescueLoss] {
        let osds = keptOutOSDs.filter { !splitOSDs.contains($0) }
        guard !osds.isEmpty else { return [] }
        return [
            RescueLoss(
                what: "osdmaps before e\(osdMaps.first)",
                meaning:
                    "\(Self.names(of: osds)) may have been down at that time, and could serve old data. These OSDs are kept out: "
                    + "their keys have no capabilities in the new store. To let them in after the others, see "
                    + "'OSDs that have missed lost osdmaps' in docs/operating/split-histories.md",
                commands: markDownCommand(for: osds))
        ]
    }
}
