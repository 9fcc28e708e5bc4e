import CephEncoding
import CephPlacement
import Testing

@testable import StoreHistory

@Suite struct HistoryCostTests {
    /// Counts the versions that are described.
    private final class Versions: ServiceHistory {
        let service = "osdmap"
        var described: [UInt64] = []

        func versions() -> [UInt64] { Array(1...100) }

        func moments(of version: UInt64) -> [HistoryMoment] {
            let moment = HistoryMoment(time: HistoryStore.time(UInt32(version))) {
                self.described.append(version)
                return ["change \(version)"]
            }
            return [moment]
        }
    }

    @Test func `only the wanted versions are described`() throws {
        let versions = Versions()
        let history = StoreHistory(sources: [try HistorySource(versions, order: PaxosOrder(), after: 0)])
        var changes: [String] = []
        let isLate = { (event: HistoryEvent) in event.time ?? .zero >= HistoryStore.time(99) }
        history.forEach(where: isLate) { changes += $0.changes }
        #expect(changes == ["change 99", "change 100"])
        #expect(versions.described == [99, 100])
    }

    @Test func `a late epoch is described against its predecessor, although that was skipped`() throws {
        var story = try OSDMapStory()
        let addresses = try (1...3).map { try #require(EntityAddress("10.0.0.\($0):0/1")) }
        let until = HistoryStore.time(1000)
        try story.commit { for address in addresses.prefix(2) { $0.newBlocklist[address] = until } }
        try story.commit {
            $0.newBlocklist[addresses[2]] = until
            $0.oldBlocklist = [addresses[0]]
        }
        var changes: [String] = []
        let isLast = { (event: HistoryEvent) in event.version == 3 }
        try StoreHistory(reader: story.store.store).forEach(where: isLast) { changes += $0.changes }
        #expect(
            changes == [
                "\(addresses[2]) blocklisted until \(until)", "\(addresses[0]) no longer blocklisted",
            ])
    }
}
