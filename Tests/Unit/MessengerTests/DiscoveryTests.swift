import CephCluster
import CephEncoding
import Testing

@testable import Messenger

@Suite struct DiscoveryTests {
    private static func name(_ text: String) -> [UInt8] {
        text.split(separator: ".").flatMap { [UInt8($0.utf8.count)] + Array($0.utf8) } + [0]
    }

    /// A DNS response with two monitors. The second name is compressed with a pointer into the question.
    private static let answer: [UInt8] = {
        let head: [UInt8] = [0, 1, 0x81, 0x80, 0, 1, 0, 2, 0, 0, 0, 0]
        let question = name("_ceph-mon._tcp.example.com") + [0, 33, 0, 1]
        func record(_ priority: UInt8, _ port: UInt16, _ host: [UInt8]) -> [UInt8] {
            let data = [0, priority, 0, 5, UInt8(port >> 8), UInt8(port & 0xff)] + host
            return [0xc0, 12, 0, 33, 0, 1, 0, 0, 0, 60, 0, UInt8(data.count)] + data
        }
        // `example.com` begins after the header and `_ceph-mon._tcp`.
        return head + question + record(20, 6789, name("mon2.example.com"))
            + record(10, 3300, [4] + Array("mon1".utf8) + [0xc0, 27])
    }()

    @Test func `monitors are read from DNS in order of priority`() {
        let records = ServiceRecords(Self.answer).sorted
        #expect(records.map(\.host) == ["mon1.example.com", "mon2.example.com"])
        #expect(records.map(\.port) == [3300, 6789])
    }

    @Test func `corrupt responses yield fewer monitors or none`() {
        for length in 0..<Self.answer.count {
            #expect(ServiceRecords(Self.answer.prefix(length)).sorted.count < 2)
        }
        // A name whose compression pointer refers to itself.
        let endless: [UInt8] = [0, 1, 0x81, 0x80, 0, 1, 0, 2, 0, 0, 0, 0, 0xc0, 12, 0, 33, 0, 1]
        #expect(ServiceRecords(endless).sorted.isEmpty)
        for index in Self.answer.indices {
            var bytes = Self.answer
            bytes[index] = 0xff
            #expect(ServiceRecords(bytes).sorted.count <= 2)
        }
    }

    @Test(arguments: [false, true]) func `a record yields one monitor, in the family that the cluster binds`(
        isIPv6: Bool
    ) throws {
        let addresses = try MonHost.resolve("[fd00::1]:3300,10.0.0.1:3300")
        let monitor = ServiceRecords(Self.answer).sorted[0].monitor(at: addresses, prefersIPv6: isIPv6)
        #expect(
            monitor
                == MonInfo(name: "mon1", publicAddresses: addresses[isIPv6 ? 0 : 1], priority: 10, weight: 5))
    }

    @Test func `a client tries monitors by priority, and then in proportion to their weights`() {
        let monitors = [
            MonInfo(name: "far", priority: 2, weight: 99), MonInfo(name: "light", weight: 1),
            MonInfo(name: "heavy", weight: 9),
        ]
        let orders = (0..<1000).map { _ in MonClient.huntingOrder(of: monitors).map(\.name) }
        #expect(orders.allSatisfy { $0.last == "far" })
        #expect((800...980).contains(orders.count { $0.first == "heavy" }))
    }
}
