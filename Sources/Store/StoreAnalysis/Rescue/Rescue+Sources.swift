import CephEncoding
import MonitorStore

/// Two stores that a recovery cannot combine.
package struct RivalStores: Error, CustomStringConvertible {
    package let description: String
    /// What only each of them has.
    package let differences: [String]

    fileprivate init(_ first: StoreSource, _ second: StoreSource) {
        differences = StoreInventory.contrast(first, second)
        description =
            "cannot use both \(first.name) and \(second.name): each may have commits that the other lacks. Choose "
            + "one, and leave the other out, or move it (of a data directory, only store.db) to a directory that "
            + "recover does not search, such as /srv"
    }
}

extension Rescue.Inputs {
    /// Keeps only stores that continue each other, the newest first, so that the versions of their services can be compared.
    /// - Parameter replaced: the stores that earlier recoveries have replaced. The operator has decided against them.
    /// - Throws: ``RivalStores`` if the operator must choose.
    package mutating func chooseHistory(replaced: [StoreSource] = []) throws {
        let all = StoreRanking(old) { $0 }
        // A rescue reports stores of different clusters.
        guard all.clusters.count < 2 else { return }
        let osdMap = (seen.map(\.map) + maps.compactMap(OSDMapSource.newestMap)).max {
            $0.modified < $1.modified
        }
        func isReplaced(_ entry: StoreRanking.Entry) -> Bool { replaced.contains { $0 === entry.source } }
        let bypassed = osdMap.map(all.bypassed) ?? []
        let left = all.entries.filter { entry in !bypassed.contains { $0 === entry.source } }
        // The replaced stores are in the order of their recoveries, and the latest has precedence.
        var chosen = left.filter { !isReplaced($0) }
        for source in replaced.reversed() {
            chosen += left.filter { $0.source === source && !chosen.contains(where: $0.isRival) }
        }
        let kept = StoreRanking(chosen.map(\.source)) { $0 }
        if let (first, second) = kept.rivals { throw RivalStores(first.source, second.source) }
        ranking = kept.entries
        old = ranking.map(\.source)
        leftOut = all.entries.map(\.source).filter { source in !old.contains { $0 === source } }
    }
}

extension Rescue {
    /// Names what the new store lacks of each source. Even a later store may have lost something in a repair.
    var passedOver: [RescueLoss] {
        let sources = inputs.old + inputs.leftOut
        guard sources.count > 1 else { return [] }
        let result = StoreInventory(osdMap, filesystems.map, authKeys.state, configKeys: configKeys)
        return sources.compactMap { source in
            let items = StoreInventory(source).items(notIn: result)
            guard !items.isEmpty else { return nil }
            return RescueLoss(
                what: "only in \(source.name): \(StoreInventory.shortList(items))",
                meaning:
                    "another source has precedence, but may have lost these instead of removing or changing them. "
                    + "Read what is still needed with 'monstore-tool STORE ask', after 'repair' if it is corrupt"
            )
        }
    }

    /// Names the sources from which nothing is taken.
    var unusedSources: [RescueLoss] {
        let used = Set(services.map(\.source) + [authKeys.source?.name, osdMapsFrom].compactMap(\.self))
        let unused = Set((inputs.old + inputs.leftOut).map(\.name)).subtracting(used).sorted()
        guard !unused.isEmpty else { return [] }
        return [
            RescueLoss(
                what: "no keys, options or file systems are taken from \(unused.joined(separator: ", "))",
                meaning: "the sources above are at least as new, or have replaced them")
        ]
    }
}
