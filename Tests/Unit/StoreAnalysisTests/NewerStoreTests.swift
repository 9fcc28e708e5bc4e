import CephTypes
import DamagedStores
import StoreAnalysis
import Testing

/// Damage in what monitors of 18.2 and 20.2 keep.
@Suite struct NewerStoreTests {
    /// Keys with a value that Paxos has too, by what they hold.
    private static let records = [
        "logm/audit/00000003", "logm/5", "osdmap/5", "osdmap/full_7", "mdsmap/3", "monmap/2", "mgrstat/1",
        "kv/4", "auth/4",
        "auth/full_1", "mon_config_key/notes/first", "osd_pg_creating/creating",
    ]
    private static let gateways = ["nvmeofgw/2", "nvmeofgw/3"]

    @Test(arguments: [SmallStore.reef, .tentacle])
    func `Nothing is found in a store of a newer release, and every lost or cut value comes back`(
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
