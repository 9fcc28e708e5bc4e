import CephCommon
import CephEncoding
import CephPlacement
import Foundation
import NIOCore
import Testing

@Suite struct MgrStatTests {
    @Test(
        "A version that a real monitor stored re-encodes to the same bytes",
        arguments: ["pacific-88", "nautilus-358", "quorum-1"])
    func stored(_ name: String) throws {
        let bytes = try PGMapFixture.bytes("mgrstat-\(name).bin")
        #expect(CephEncoder.encode(try PGMapFixture.mgrStat(name)) == bytes)
    }

    @Test("The digest's summary matches the monitor's status")
    func status() throws {
        let digest = try PGMapFixture.mgrStat("pacific-88").digest
        let status = try PGMapFixture.text("status.txt")
        let from = try #require(status.range(of: "    pools:"))
        let to = try #require(status.range(of: " \n  progress:"))
        #expect(digest.summary == status[from.lowerBound..<to.lowerBound])

        let json = try PGMapFixture.text("status.json")
        let section = PGMapFixture.json { $0.object("pgmap") { digest.dumpSummary(to: &$0) } }
        #expect(json.contains(section.dropFirst().dropLast()))
    }

    @Test("Progress events match the monitor's status")
    func progress() throws {
        let events = try #require(try PGMapFixture.mgrStat("pacific-88").progressEvents)
        let section = PGMapFixture.json {
            $0.object("progress_events") { for (id, event) in events { $0.dump(id, event) } }
        }
        #expect(try PGMapFixture.text("status.json").contains(section.dropFirst().dropLast()))
    }

    @Test("Usage matches the monitor's reply to df", arguments: [false, true])
    func usage(detailed: Bool) throws {
        let digest = try PGMapFixture.mgrStat("pacific-88").digest
        let name = detailed ? "df-detail" : "df"
        let text = "\(digest.clusterStats) \n\(digest.poolUsage(PGMapFixture.pools, detailed: detailed))"
        #expect(trimmed(text) == trimmed(try PGMapFixture.text("\(name).txt")))
        let json = PGMapFixture.json {
            digest.dumpClusterStats(to: &$0)
            digest.dumpPoolUsage(PGMapFixture.pools, detailed: detailed, to: &$0)
        }
        #expect(json == trimmed(try PGMapFixture.text("\(name).json")))
    }

    private func trimmed(_ text: String) -> String { text.trimmingCharacters(in: .whitespacesAndNewlines) }

    @Test("Free space is a rule's space divided by the replication overhead")
    func freeSpace() throws {
        let digest = try PGMapFixture.mgrStat("pacific-88").digest
        #expect(digest.available(rule: 0) == 1_023_520_713)
        #expect(digest.freeSpace(rule: 0, rawUsedRate: 3) == 341_173_568)
        #expect(digest.freeSpace(rule: 99, rawUsedRate: 3) == 0)
        #expect(digest.freeSpace(rule: 0, rawUsedRate: 0) == 0)
    }

    @Test("A digest is unchanged after two re-encodings in Ceph's hash order")
    func hashOrder() throws {
        let digest = try PGMapFixture.mgrStat("pacific-88").digest
        let again = digest.inHashOrder().inHashOrder()
        #expect(CephEncoder.encode(again) == CephEncoder.encode(digest))
    }
}
