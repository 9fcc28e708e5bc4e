import CephCluster
import CephEncoding
import ConsensusTypes
import StoreModel

/// The features that a monitor needs to open this store, and to join this quorum.
package struct FeatureRequirements {

    /// The on-disk features of the store.
    package private(set) var store = CompatSet.monitorInitial
    /// The connection features that a peer needs to join.
    package private(set) var connections: CephFeatures = []

    /// Reads the features that the store requires, and throws if `program` lacks any.
    mutating func load(from reader: any KeyValueReader, monmap: MonMap, program: MonitorProgram) throws {
        defer { monmapChanged(to: monmap) }
        guard monmap.minMonRelease <= program.newest else {
            throw MonitorStartError(
                "the store is from Ceph \(monmap.minMonRelease.rawValue), but this monitor supports releases up to "
                    + "\(program.newest.rawValue) (\(program.newest)): start that release's ceph-mon on it"
            )
        }
        guard let value = try reader.value(of: .featureSet) else { return }
        store = try CephDecoder.decode(CompatSet.self, from: value, named: "monitor/feature_set")
        let known = CompatSet.monitorSupported(by: program.newest)
        guard known.canRead(store) else {
            throw MonitorStartError(
                "the store needs features that this monitor lacks: \(known.unsupported(of: store))")
        }
    }

    /// Adds the features that the quorum and the monmap require (`apply_quorum_to_compatset_features`,
    /// `apply_monmap_to_compatset_features`).
    /// - Returns: the change to write to the store; nil if the store has all of them.
    mutating func raise(for monmap: MonMap, quorumFeatures: CephFeatures) -> StoreTransaction? {
        defer { monmapChanged(to: monmap) }
        var wanted = store
        wanted.incompat.insert(.monErasureCodes)
        if quorumFeatures.contains(.osdMapEnc) { wanted.incompat.insert(.monOSDMapEncoding) }
        wanted.incompat.insert(.monErasureCodePlugins2)
        wanted.incompat.insert(.monErasureCodePlugins3)
        for needed in ReleaseRequirements.all where monmap.requiredFeatures.contains(needed.monitors) {
            wanted.incompat.insert(needed.store)
        }
        guard !wanted.hasSameFeatures(as: store) else { return nil }
        store = wanted
        var transaction = StoreTransaction()
        transaction.put(.featureSet, CephEncoder.encode(store))
        return transaction
    }

    /// Recomputes ``connections`` (`calc_quorum_requirements`).
    mutating func monmapChanged(to monmap: MonMap) {
        connections = store.incompat.contains(.monOSDMapEncoding) ? .osdMapEnc : []
        for needed in ReleaseRequirements.all
        where store.incompat.contains(needed.store) || monmap.requiredFeatures.contains(needed.monitors) {
            connections.formUnion(needed.connections)
        }
    }
}
