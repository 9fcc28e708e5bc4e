import CephAuth
import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import ConsensusTypes
import MonitorStore
import NIOCore
import TestClusters
import Testing

@testable import CephCommands
@testable import MonitorServices

@Suite struct AuthServiceTests {
    @Test func `auth and fs authorize answer as Ceph's monitor does`() throws {
        let (monitor, environment) = try RecordedAnswers.newMonitor()
        try RecordedAnswers("auth").replay(on: monitor)
        #expect(environment.failure == nil)
    }

    @Test func `A new cluster has the bootstrap keys, and they survive a restart`() throws {
        let (monitor, environment) = try RecordedAnswers.newMonitor()
        let service = monitor.services.auth
        let names = service.state.keys.secrets.map { "\($0.key)" }
        let daemons = ["mds", "mgr", "osd", "rbd", "rbd-mirror", "rgw"]
        #expect(names == ["client.admin"] + daemons.map { "client.bootstrap-\($0)" })
        #expect(environment.memory.value(of: StoreKey("mkfs", "keyring")) == nil)
        #expect(try environment.memory.version("auth", "format_version") == 3)
        #expect(try monitor.ask("auth rm", ["entity": .string("client.bootstrap-rgw")]).status == "updated")
        let keys = service.state.keys
        monitor.shutDown()
        let second = try StubMonitor.started(in: environment)
        #expect(second.services.auth.state.keys.secrets == keys.secrets)
        #expect(keys.secrets.count == 6)
    }

    @Test(arguments: ["0", "2147483647"])
    func `Clients can authenticate whatever the global id options are`(_ count: String) throws {
        let options = MonitorOptions(["mon_globalid_prealloc": count])
        let (monitor, environment) = try StubMonitor.newCluster(options: options)
        var ids: Set<UInt64> = []
        for _ in 0..<1000 {
            monitor.turn {
                monitor.services.auth.allocateGlobalID { if let id = $0 { ids.insert(id) } }
            }
            try environment.completeWrites()
        }
        #expect(ids.count == 1000)
    }

    @Test func `Spare global ids are exclusive, and stay within the committed range`() throws {
        let (monitor, environment) = try StubMonitor.newCluster()
        let service = monitor.services.auth
        var ids: [UInt64] = []
        for _ in 0..<3 {
            monitor.turn { service.allocateGlobalID { if let id = $0 { ids.append(id) } } }
            try environment.completeWrites()
            let spare = service.spareGlobalIDs(100_000)
            #expect((1..<100_000).contains(spare.count))
            ids += spare
        }
        #expect(Set(ids).count == ids.count)
    }

    @Test func `Invalid capabilities are reported`() throws {
        let (monitor, _) = try RecordedAnswers.newMonitor()
        let service = monitor.services.auth
        #expect(service.healthChecks().isEmpty)
        let keyring =
            "[client.z]\n\tkey = AQCHAABlAAAAABAAAQIDBAUGBwgJCgsMDQ4PEA==\n\tcaps mon = \"bad caps\"\n"
        #expect(try monitor.ask("auth import", input: ByteBuffer(string: keyring)).code == 0)
        let check = try #require(service.healthChecks().checks["AUTH_BAD_CAPS"])
        #expect(check.summary == "1 auth entities have invalid capabilities")
        #expect(check.detail == ["client.z mon capability parse failed, stopped at 'bad caps' of 'bad caps'"])
    }

    @Test func `a monitor's own keyring supplies the monitor key if it is configured to`() throws {
        let (monitor, _) = try RecordedAnswers.newMonitor()
        let service = monitor.services.auth
        func keyring(_ key: String) -> String { "[mon.]\n\tkey = \(key)\n\tcaps mon = \"allow *\"\n" }
        let (clusters, own) = (
            keyring("AQCHAABlAAAAABAAAQIDBAUGBwgJCgsMDQ4PEA=="),
            keyring("AQA2gwFrhBYdBRAA7zbzgBrGJdMSMhBgMuGtyA==")
        )
        #expect(try monitor.ask("auth import", input: ByteBuffer(string: clusters)).code == 0)
        service.keyring = try KeyRing(text: own)
        let name = AuthEntityName(.mon)
        #expect(try service.keyServer?.secret(of: name) == KeyRing(text: clusters).keys[name]?.key)
        service.prefersKeyring = true
        #expect(try service.keyServer?.secret(of: name) == KeyRing(text: own).keys[name]?.key)
    }
}
