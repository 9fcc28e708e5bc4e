import CephCluster
import CephCommands
import CephEncoding
import CephMessages
import Consensus
import ConsensusTypes
import MonitorServices
import Testing

extension SteppedMonitor {
    /// Starts a manager whose module `prometheus` has the integer option `server_port`, and lets it become available.
    package func startManager(named name: String, metadata: CephMap<String, String>? = nil) throws {
        let environment = try steppedEnvironment
        let addresses = try #require(EntityAddressVector("v2:127.0.0.1:7900/7"))
        let session = Session(
            connection: ConnectionID(4300), name: EntityName(.mgr, 4300),
            authName: AuthEntityName(.mgr, name),
            addresses: addresses)
        (session.caps, session.isAuthenticated) = (.allowAll, true)
        sessionOpened(session)
        var option = ModuleOption()
        (option.name, option.type, option.defaultValue) = ("server_port", 1, "9283")
        var module = ModuleInfo(name: "prometheus")
        module.options = [option.name: option]
        for isAvailable in [false, true] {
            var beacon = MMgrBeacon(
                serverAddresses: addresses, gid: 4300, isAvailable: isAvailable, name: name,
                fsid: monmap.fsid,
                metadata: metadata ?? ["hostname": name], features: CephFeatures.all.rawValue)
            beacon.modules = [module]
            deliver(MessageEnvelope(beacon, tid: 1, source: session.name), on: session.connection)
            try environment.advance(by: .seconds(2))
        }
    }
}
