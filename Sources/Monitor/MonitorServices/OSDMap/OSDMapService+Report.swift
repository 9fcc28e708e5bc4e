import CephCluster
import CephCommon
import CephEncoding
import CephPlacement
import ConsensusTypes

/// The part of `ceph report` about OSDs (`OSDMonitor::dump_info`).
extension OSDMapService {
    package func reportParts() -> [DocumentPart] {
        let (committed, metadata) = (committed, reportedMetadata())
        return [
            .large { formatter in
                formatter.dump("osdmap", committed)
                formatter.array("osd_metadata", of: committed.osdNumbers) { list, osd in
                    guard committed.exists(osd) else { return }
                    list.object("osd") { item in
                        item.int("id", osd)
                        for (name, value) in (try? metadata[osd]?.decoded()) ?? [:] {
                            item.string(name, value)
                        }
                    }
                }
            },
            .small { formatter in
                formatter.object("osdmap_clean_epochs") { self.history.dumpCleanEpochs(to: &$0) }
                formatter.int("osdmap_first_committed", self.firstCommitted)
                formatter.int("osdmap_last_committed", self.lastCommitted)
            },
            .large { formatter in formatter.object("crushmap") { committed.crush.dump(to: &$0) } },
            .small { formatter in
                guard let manifest = self.history.manifest else { return }
                formatter.object("osdmap_manifest") { manifest.dump(to: &$0) }
            },
        ]
    }

    /// The metadata of all OSDs. If it is unreadable, the report shows only their ids.
    private func reportedMetadata() -> [Int32: StoredOSDMetadata] {
        func note(_ error: any Error) { environment.log(0, .mon, "\(error)") }
        do {
            let all = try metadataStore.allStored()
            for stored in all.values { do { _ = try stored.fields([]) } catch { note(error) } }
            return all
        } catch {
            note(error)
            return [:]
        }
    }

    /// The metadata of the OSDs.
    /// - Parameters:
    ///   - onlyUp: counts only the OSDs that are up, not all that exist and aren't destroyed.
    ///   - field: a field to read instead of the versions and the host.
    package func census(onlyUp: Bool, field: String? = nil) throws -> DaemonCensus {
        let known = try metadataStore.fields(field.map { [$0] } ?? OSDMetadataStore.summaryFields)
        let map = committed
        let osds = map.osdNumbers.filter { onlyUp ? map.isUp($0) : map.exists($0) && !map.isDestroyed($0) }
        return DaemonCensus(daemons: osds.map { ("\($0)", known[$0].map { DaemonMetadata($0) }) })
    }
}
