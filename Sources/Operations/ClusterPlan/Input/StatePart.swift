/// An input of the real monitor that only some commands use, and that a plan's source may lack.
package enum StatePart: Sendable, CaseIterable {
    case keys, configKeys, configuration, fileSystems, managers, monitors
    /// The history of the configuration, health mutes and NVMe-oF gateways, which no command exports in full.
    case internalState
    /// The options from `ceph.conf`, the command line and `injectargs`.
    case options
    case monitorKey, configKeyValues, votes, clients, pgStatistics, osdMetadata, mdsHealth

    package var name: String {
        switch self {
        case .keys: "the cephx keys"
        case .configKeys: "the names of the config-keys"
        case .configuration: "the configuration database"
        case .fileSystems: "the FSMap"
        case .managers: "the mgrmap"
        case .monitors: "the monmap"
        case .internalState: "the state that it changes"
        case .options: "the monitors' ceph.conf"
        case .monitorKey: "the mon. key"
        case .configKeyValues: "the values of the config-keys"
        case .votes: "the quorum's votes"
        case .clients: "the connected clients"
        case .pgStatistics: "the PG statistics"
        case .osdMetadata: "the OSD metadata"
        case .mdsHealth: "the health reports of the MDS daemons"
        }
    }

    /// Whether the command cannot be simulated without this part. ``MissingInputs`` knows the other dependencies.
    package func isRequired(by prefix: String) -> Bool {
        let starts: [String] =
            switch self {
            case .keys: ["auth ", "fs authorize"]
            case .configKeys: ["config-key "]
            case .configuration: ["config "]
            case .fileSystems: ["fs ", "mds ", "osd pool rm", "osd pool delete", "osd tier "]
            case .managers: ["mgr "]
            case .monitors: ["mon "]
            case .internalState: ["config reset", "health ", "nvme-gw "]
            case .options, .monitorKey, .configKeyValues, .votes, .clients, .pgStatistics, .osdMetadata,
                .mdsHealth:
                []
            }
        return starts.contains(where: prefix.hasPrefix)
    }

    /// Whether the command needs this part, or may change it.
    package func isUsed(by prefix: String) -> Bool {
        let changesSecrets = ["osd new", "osd purge", "osd destroy"].contains(where: prefix.hasPrefix)
        return isRequired(by: prefix) || prefix == "mon set" && self == .keys
            || changesSecrets && (self == .keys || self == .configKeys)
    }
}
