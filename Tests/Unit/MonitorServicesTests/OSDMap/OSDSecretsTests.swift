import CephCluster
import CephCommon
import CephEncoding
import CephPlacement
import MonitorStore
import NIOCore
import TestClusters
import Testing

@testable import CephCommands
@testable import MonitorServices

struct OSDSecretsTests {
    @Test func `a name with different capitalization is rejected, since the OSD would have no key`() throws {
        #expect(throws: CommandError(.invalid, "'CEPHX_SECRET' must be in lower case: cephx_secret")) {
            try OSDSecrets(["CEPHX_SECRET": "x"], osd: 1, uuid: .zero)
        }
        let secrets = try OSDSecrets(["cephx_secret": "x", "crush_device_class": "ssd"], osd: 1, uuid: .zero)
        #expect(secrets.cephx == "x")
    }

    @Test func `an OSD and its keys are added in one transaction, and removed in one`() throws {
        let (monitor, environment) = try StubMonitor.newCluster()
        let uuid = "11111111-2222-3333-4444-555555555555"
        func prefixesWrittenWithTheOSDMap() -> Set<String> {
            let written = environment.applied.map { Set($0.operations.map(\.prefix)) }
            return written.last { $0.contains(StorePrefix.osdMap) } ?? []
        }
        func hasKeys() throws -> [Bool] {
            try [
                monitor.ask("auth get", ["entity": "osd.0"]),
                monitor.ask("auth get", ["entity": .string("client.osd-lockbox.\(uuid)")]),
                monitor.ask("config-key exists", ["key": .string("dm-crypt/osd/\(uuid)/luks")]),
            ].map { $0.code == 0 }
        }
        let key = "AQD8hAFrSx3pOhAAS0fXSdbCvbx+r+dCE2FnYA=="
        let secrets = #"{"cephx_secret": "\#(key)", "cephx_lockbox_secret": "\#(key)", "dmcrypt_key": "x"}"#
        #expect(
            try monitor.ask("osd new", ["uuid": .string(uuid)], input: ByteBuffer(string: secrets)).code == 0)
        #expect(prefixesWrittenWithTheOSDMap().isSuperset(of: [StorePrefix.auth, StorePrefix.configKeys]))
        #expect(try hasKeys() == [true, true, true])

        let purge = #"{"prefix": "osd purge-actual", "id": 0, "yes_i_really_mean_it": true}"#
        #expect(try monitor.ask(json: purge).code == 0)
        #expect(prefixesWrittenWithTheOSDMap().isSuperset(of: [StorePrefix.auth, StorePrefix.configKeys]))
        #expect(try hasKeys() == [false, false, false])
    }

    @Test func `a purge that cannot read the config keys leaves the OSD its cephx key`() throws {
        let (monitor, environment) = try StubMonitor.newCluster()
        let secrets = ByteBuffer(string: #"{"cephx_secret": "AQD8hAFrSx3pOhAAS0fXSdbCvbx+r+dCE2FnYA=="}"#)
        _ = try monitor.ask("osd new", ["uuid": "11111111-2222-3333-4444-555555555555"], input: secrets)

        environment.reader = ReaderWithoutScans(store: environment.memory)
        let purge = #"{"prefix": "osd purge-actual", "id": 0, "yes_i_really_mean_it": true}"#
        #expect(try monitor.ask(json: purge).code != 0)
        environment.reader = nil

        #expect(try monitor.ask("auth add", ["entity": "client.next"]).code == 0)
        #expect(monitor.osdMap.exists(0))
        #expect(try monitor.ask("auth get", ["entity": "osd.0"]).code == 0)
    }
}

private final class ReaderWithoutScans: KeyValueReader {
    private let store: MemoryStore

    init(store: MemoryStore) { self.store = store }

    func approximateSize(from: [UInt8], to: [UInt8]) -> UInt64 { 0 }
    func value(of key: StoreKey) -> ByteBuffer? { store.value(of: key) }
    func makeCursor() throws -> any StoreCursor { throw StoreError(.inputOutput, "cannot read a table") }
}
