import DamagedStores
import NIOCore
import StoreCheck
import TestSupport
import Testing

/// Tests corruption in the records of 18.2 and 20.2 monitors.
@Suite(.tier(.slow)) struct NewerStoreTests {
    /// Keys whose values are also in the Paxos log, by record type.
    private static let records = [
        "logm/audit/00000003", "logm/5", "osdmap/5", "osdmap/full_7", "mdsmap/3", "monmap/2", "mgrstat/1",
        "kv/4", "auth/4",
        "auth/full_1", "mon_config_key/notes/first", "osd_pg_creating/creating",
    ]
    private static let gateways = ["nvmeofgw/2", "nvmeofgw/3"]

    @Test(arguments: [SmallStore.reef, .tentacle])
    func `A newer release's store is clean, and every missing or truncated value is restored`(
        _ small: SmallStore
    ) throws {
        let store = try DamagedStore(small)
        #expect(try store.report().isClean)
        for record in Self.records + (small == .tentacle ? Self.gateways : []) {
            let slash = try #require(record.firstIndex(of: "/"))
            let (prefix, key) = (String(record[..<slash]), String(record[slash...].dropFirst()))
            let whole = store[prefix, key]
            #expect(whole.readableBytes > 0, "\(record)")
            store.erase(prefix, key)
            let erased = try store.report()
            #expect(erased.findings.contains { $0.location == record && $0.remedy != nil }, "\(record)")
            #expect(try store.repair(after: erased).isClean)
            #expect(store[prefix, key] == whole, "\(record)")
        }
    }
}
