import CephEncoding
import CephTypes

// The part of `ceph report` about OSDs (`OSDMonitor::dump_info`).

extension OSDMapService {
    public func reportParts() -> [DocumentPart] {
        let (map, metadata) = (map, reportedMetadata())
        return [
            .large { formatter in
                formatter.dump("osdmap", map)
                formatter.array("osd_metadata", of: map.osdNumbers) { list, osd in
                    guard map.exists(osd) else { return }
                    list.object("osd") { item in
                        item.int("id", osd)
                        for (name, value) in metadata[osd] ?? [:] { item.string(name, value) }
                    }
                }
            },
            .small { formatter in
                formatter.object("osdmap_clean_epochs") { self.dumpCleanEpochs(to: &$0) }
                formatter.int("osdmap_first_committed", self.firstCommitted)
                formatter.int("osdmap_last_committed", self.lastCommitted)
            },
            .large { formatter in formatter.object("crushmap") { map.crush.dump(to: &$0) } },
            .small { formatter in
                guard let manifest = self.manifest else { return }
                formatter.object("osdmap_manifest") { manifest.dump(to: &$0) }
            },
        ]
    }

    /// The metadata of all OSDs. If it is unreadable, only their numbers are shown.
    private func reportedMetadata() -> [Int32: CephMap<String, String>] {
        func note(_ error: any Error) { environment.log(0, .mon, "\(error)") }
        do {
            return try allMetadata(onUnreadable: note)
        } catch {
            note(error)
            return [:]
        }
    }

    /// The epochs that are still needed, as far as this leader has heard.
    private func dumpCleanEpochs(to formatter: inout CephFormatter) {
        formatter.int("min_last_epoch_clean", minLastEpochClean)
        formatter.object("last_epoch_clean") { lastEpochClean.dump(to: &$0) }
        formatter.array("osd_epochs") { list in
            for (osd, epoch) in osdEpochs.sorted(by: { $0.key < $1.key }) {
                list.object("osd") {
                    $0.int("id", osd)
                    $0.int("epoch", epoch)
                }
            }
        }
    }
}
