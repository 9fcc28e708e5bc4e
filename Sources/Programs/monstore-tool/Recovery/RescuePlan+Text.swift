import CephPlacement
import ClusterRecovery
import StoreCheck
import StoreContents
import SystemSupport

extension RescuePlan {
    /// Prints the warnings, the data that will be recovered, and the data that is lost.
    func write(to output: inout Output) throws {
        try writeWarnings(to: &output)
        try output.line("found:")
        try output.table(rescue.findings.map { ["  \($0.part)", $0.extent, $0.source] })
        try output.line("missing or changed:")
        for loss in rescue.losses {
            try output.line("  - \(loss.what): \(loss.meaning)")
            for command in loss.commands { try output.line("      \(command)") }
        }
    }

    static func newAdminKeyNotice(in dataDirectory: String) -> String {
        "no keyring had client.admin, so it has a new key: \(dataDirectory)/ceph.client.admin.keyring"
    }

    private func writeWarnings(to output: inout Output) throws {
        let newest = "e\(rescue.osdMap.epoch) (\(rescue.osdMap.modified.toTheSecond) UTC)"
        let unread = rescue.unreadOSDs
        if !unread.isEmpty {
            let names = unread.prefix(10).map { "osd.\($0)" } + (unread.count > 10 ? ["…"] : [])
            try output.line(
                "WARNING: the maps of \(names.joined(separator: ", ")) were not read. "
                    + "\(unread.count == 1 ? "This OSD" : "These OSDs") may have other maps than \(newest). "
                    + (rescue.splitOSDs.isEmpty
                        ? "Any pool that this map lacks will be DELETED"
                        : "The history has split, so every unread OSD will be KEPT OUT of the cluster. If you collect maps by hand, use a directory for each OSD")
            )
        }
        if rescue.mayLackMaps {
            try output.line(
                "WARNING: osdmaps after \(newest) may be in corrupt parts of a store, and not all OSDs were read. "
                    + "Any pool created since will be DELETED")
        }
        for source in sources.inputs.old + sources.inputs.maps where !source.isCollected {
            guard let report = source.report, !report.isClean else { continue }
            for line in report.brief(of: source.name) { try output.line(line) }
            guard report.needsSalvage else { continue }
            for gap in source.gaps.prefix(5) {
                try output.line("  unreadable \(gap.location): \(gap.reason)")
            }
        }
        for warning in sources.warnings { try output.line(warning) }
    }
}
