import CephPlacement

// An OSD that has been down learns from the osdmaps that other OSDs have accepted writes for its PGs. Without those epochs, it
// serves its old data. Monitors trim epochs only when all PGs are clean, but a recovery can lose any epoch.

extension OSDMap {
    /// The OSDs that are down, and that may come back with data.
    var stoppedOSDs: [Int32] {
        osdNumbers.filter { osd in
            exists(osd) && !isUp(osd) && !state(of: osd).contains(.destroyed) && osdInfos[Int(osd)].upFrom > 0
        }
    }
}

extension Rescue.Inputs {
    /// The OSDs that are down, and that would skip lost epochs to reach `maps`.
    func outdatedOSDs(of maps: OSDMapSource) -> [Int32] {
        guard maps.lacksEarlierEpochs else { return [] }
        return maps.map.stoppedOSDs.filter { osd in
            let next = seen.first { $0.osd == osd }.map { UInt64($0.map.epoch) + 1 }
            return next ?? UInt64(maps.map.osdInfos[Int(osd)].downAt) < maps.first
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
                    "\(Self.names(of: osds)) went down before that epoch, and could serve old data. These OSDs are kept out: "
                    + "their keys have no capabilities in the new store. To let them in after the others, see "
                    + "'OSDs that have missed lost osdmaps' in docs/operating/monitors-are-dead.md")
        ]
    }
}
