import CephCluster
import CephCommon
import CephEncoding
import CephPlacement
import Consensus
import ConsensusTypes
import MonitorStore
import NIOCore

@testable import MonitorServices

/// Stands in for the services that the one under test changes, and records those changes.
final class OtherServices: MonMapEditor, FileSystemPools {
    let name = "other"
    var isWriteable = true
    var acceptsChanges: Bool { isWriteable }
    var pending = MonMap()
    var committed = OSDMap()
    private(set) var changes: [String] = []

    func whenWriteable(_ action: @escaping Waiters.Action) {}
    func proposeJointly() { changes.append("propose") }
    func isReadable(_ version: UInt64) -> Bool { true }
    func poolSum(_ pool: Int64) -> ObjectStatSum? { nil }
    func mustAcceptChanges() throws { try mustBeWriteable() }
    func mustHaveSettledPools() throws { try mustBeWriteable() }
    func atomically<Value>(_ command: () throws -> Value) throws -> Value { try command() }
    func checkPools(of next: FSMap, before old: FSMap) {}
    func tag(pool: Int64, as role: String, of filesystem: String, with service: any WriteableService) {
        changes.append("\(pool) has \(role) of \(filesystem)")
    }
    func prepareMetadataPool(_ pool: Int64, with service: any WriteableService) {}

    func blocklist(_ addresses: EntityAddressVector, until: UTime, with service: any WriteableService)
        -> UInt32
    {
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
    func proposeJointly() {}
    func set(_ key: String, to value: ByteBuffer) { changes.put(StorePrefix.configKeys, key, value) }
    func erase(_ key: String) { changes.erase(StorePrefix.configKeys, key) }

    func stored(beginningWith prefix: String) throws -> [(key: String, value: ByteBuffer)] {
        try KeyScan(of: store, beginningWith: prefix, keepsValues: true).readAll()
    }
}
