import CephTypes
import StoreAnalysis

extension Rescue {
    /// What will be there and what won't, before anything is written.
    func describe(_ material: RescueMaterial, to output: inout Output) throws {
        let doubts = unreadOSDs
        if !doubts.isEmpty {
            let names = doubts.prefix(10).map { "osd.\($0)" } + (doubts.count > 10 ? ["…"] : [])
            try output.line(
                "not sure: the maps of \(names.joined(separator: ", ")) are not here, and \(doubts.count == 1 ? "it" : "they") ran when OSD map \(osdMap.epoch) was "
                    + "made (\(osdMap.modified.toTheSecond)). Pools made since will be DELETED")
        }
        if mayLackMaps {
            try output.line(
                "not sure: later OSD maps than \(osdMap.epoch) (\(osdMap.modified.toTheSecond)) may be lost with parts of a store, "
                    + "and not all OSDs are here. Pools made since will be DELETED")
        }
        for source in material.inputs.old + material.inputs.maps where source.isCorrupt {
            let count = source.gaps.count
            try output.line("\(source.name) is damaged: \(count) part\(count == 1 ? "" : "s") can't be read")
            for gap in source.gaps.prefix(5) { try output.line("  \(gap.location): \(gap.reason)") }
        }
        for note in material.notes { try output.line(note) }
        try output.line("found:")
        try TextColumns(rows: findings.map { ["  \($0.part)", $0.extent, $0.source] })
            .write(to: &output, alignment: [])
        let losses = losses
        try output.line(losses.isEmpty ? "missing: nothing" : "missing or changed:")
        for loss in losses {
            try output.line("  - \(loss.what): \(loss.meaning)")
            for command in loss.commands { try output.line("      \(command)") }
        }
    }
}
