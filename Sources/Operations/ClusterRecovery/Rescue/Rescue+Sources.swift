import CephCluster
import CephEncoding
import ToolAdvice

extension Rescue.Inputs {
    /// Removes the keys of other clusters from the keyrings, because their entities have the same names.
    package mutating func dropKeys(of foreign: [StoreSource]) {
        let known = foreign.compactMap { RescuedAuth.newest(in: $0)?.state.keys.secrets }
        for index in keyrings.indices {
            keyrings[index].ring.keys.removeAll { name, auth in
                known.contains { $0[name]?.key.secret == auth.key.secret }
            }
        }
    }
}

extension Rescue {
    /// Names what the new store lacks of each source. Even a later store may have lost something in a repair.
    var passedOver: [RescueLoss] {
        let sources = inputs.old + inputs.leftOut.filter { !$0.isCollected }
        guard sources.count > 1 else { return [] }
        let result = StoreInventory(osdMap, filesystems.map, authKeys.state, configKeys: configKeys)
        return sources.compactMap { source in
            let items = StoreInventory(source).items(notIn: result)
            guard !items.isEmpty else { return nil }
            return RescueLoss(
                what: "only in \(source.name): \(StoreInventory.shortList(items))",
                meaning:
                    "another source has precedence, but may have lost these instead of removing or changing them. "
                    + "Read what is still needed with '\(ToolCommand.ask.on("STORE"))', after 'repair' if it is corrupt"
            )
        }
    }

    /// Names the sources from which nothing is taken.
    var unusedSources: [RescueLoss] {
        let used = Set(services.map(\.source) + [authKeys.source?.name, osdMapsFrom].compactMap(\.self))
        func loss(_ sources: [StoreSource], _ meaning: String) -> [RescueLoss] {
            let names = sources.filter { !$0.isCollected && !used.contains($0.name) }.map(\.name).sorted()
            let what = "no keys, options or file systems are taken from \(names.joined(separator: ", "))"
            return names.isEmpty ? [] : [RescueLoss(what: what, meaning: meaning)]
        }
        return loss(inputs.leftOut, "they are not on the side that you have chosen")
            + loss(inputs.old, "they have no readable version that is newer than those of the sources above")
    }
}
