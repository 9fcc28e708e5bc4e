import CephCluster
import CephEncoding
import CephPlacement
import Consensus
import MonitorStore
import NIOCore

@testable import MonitorServices

/// Stands in for the services that the one under test changes, and records those changes.
final class OtherServices: MonMapEditor, FileSystemPools {
    let name = "other"
    var isWriteable = true
    var pending = MonMap()
    var map = OSDMap()
    private(set) var changes: [String] = []

    func whenWriteable(_ action: @escaping Waiters.Action) {}
    func proposeNow() { changes.append("propose") }
    func isReadable(_ version: UInt64) -> Bool { true }
    func poolSum(_ pool: Int64) -> ObjectStatSum? { nil }
    func mustHaveSettledPools() throws(Retry) { try mustBeWriteable() }
    func checkPools(of next: FSMap, before old: FSMap) {}
    func tag(pool: Int64, as role: String, of filesystem: String) {
        changes.append("\(pool) has \(role) of \(filesystem)")
    }
    func prepareMetadataPool(_ pool: Int64) {}

    func blocklist(_ addresses: EntityAddressVector, until: UTime) -> UInt32 {
        changes.append("blocklist \(addresses)")
        return 9
    }
}

/// Config keys in the store of one ``LoneService``, whose changes the test adds to that service's transaction.
final class StubConfigKeys: ConfigKeyStore {
    let name = "kv"
    let isWriteable = true
    private let store: any KeyValueReader
    private(set) var changes = StoreTransaction()

    init(_ store: any KeyValueReader) { self.store = store }

    func whenWriteable(_ action: @escaping Waiters.Action) {}
    func proposeNow() {}
    func set(_ key: String, to value: ByteBuffer) { changes.put(KeyValueService.valuePrefix, key, value) }
    func erase(_ key: String) { changes.erase(KeyValueService.valuePrefix, key) }

    func stored(beginningWith prefix: String) throws -> [(key: String, value: ByteBuffer)] {
        try KeyScan(of: store, beginningWith: prefix, keepsValues: true).readAll()
    }
}
