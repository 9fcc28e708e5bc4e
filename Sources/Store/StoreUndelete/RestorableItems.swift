import CephCluster
import CephCommon
import CephEncoding
import CephPlacement
import StoreContents
import StoreModel
import ToolAdvice

/// Compares two states of a cluster, and finds what the later one lacks.
package struct RestorableItems {
    /// The removed and changed items, in the order of ``RestorableItem/Kind``.
    package let all: [RestorableItem]
    /// The other differences, for which there are no commands: additions, states of daemons and irreversible changes.
    package let otherChanges: [String]
    /// The parts that could not be compared, with the reasons.
    package let problems: [String]
    /// The cluster that both states belong to; nil if neither has a readable monmap.
    package let fsid: CephUUID?

    /// The reason why two states cannot be compared at all.
    package struct Failure: ToolFailure, CustomStringConvertible {
        package let description: String
        package var exitStatus: ExitStatus { .usage }
    }

    /// - Parameters:
    ///   - before: a store or backup of the cluster from before the loss.
    ///   - now: the state in which something is missing.
    /// - Throws: ``Failure`` if they belong to different clusters.
    package init(before: any KeyValueReader, now: any KeyValueReader) throws {
        let (before, now) = (ClusterState(before), ClusterState(now))
        if let was = before.fsid, let present = now.fsid, was != present {
            throw Failure(
                description:
                    "the stores belong to different clusters: the earlier has fsid \(was), the current has \(present)"
            )
        }
        var restorables: [RestorableItem] = []
        var problems: [String] = []
        var others: [String] = []
        func find(_ what: String, _ search: () throws -> [RestorableItem]) {
            do {
                restorables += try search()
            } catch {
                problems.append("cannot compare \(what): \(error)")
            }
        }
        find("keys") { try LostKeys.find(before, now) }
        find("options") { try LostOptions.find(before, now) }
        find("config-keys") { try LostConfigKeys.find(before, now) }
        find("the OSD map") {
            let (old, new) = (try before.osdMap, try now.osdMap)
            others += OtherChanges.inOSDMap(old, new)
            return LostCrush.find(old, new) + LostProfiles.find(old, new) + LostPools.find(old, new)
                + LostOSDSettings.find(old, new)
        }
        find("removed OSDs") { try LostOSDs.find(before.osdMap, now.osdMap, secrets: before) }
        find("file systems") { try LostFilesystems.find(before, now) }
        find("modules and mutes") { try LostModules.find(before, now) + LostMutes.find(before, now) }
        find("additions and daemons") {
            others +=
                try OtherChanges.inFSMap(before.fsMap, now.fsMap) + OtherChanges.inOtherMaps(before, now)
            others += try OtherChanges.addedKeys(before, now)
            return []
        }
        otherChanges = others.map(\.onOneLine)
        let order = Dictionary(
            uniqueKeysWithValues: RestorableItem.Kind.allCases.enumerated().map { ($0.element, $0.offset) })
        all = restorables.enumerated()
            .sorted { (order[$0.element.kind] ?? 0, $0.offset) < (order[$1.element.kind] ?? 0, $1.offset) }
            .map(\.element)
        self.problems = problems
        fsid = now.fsid ?? before.fsid
    }

    /// The items with this name, or the items that belong to it.
    package func named(_ words: [String]) -> [RestorableItem] {
        let exact = all.filter { $0.words == words }
        return exact.isEmpty ? all.filter { $0.isNamed(words) } : exact
    }
}
