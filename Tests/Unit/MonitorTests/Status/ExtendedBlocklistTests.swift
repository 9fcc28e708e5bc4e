import CephEncoding
import Testing

@testable import CephCommands
@testable import Consensus
@testable import Monitor
@testable import MonitorServices
@testable import StoreAnalysis

@Suite struct ExtendedBlocklistTests {
    @Test(arguments: [false, true])
    func `an entry is extended unless ceph-mon is in the quorum, and the reply is true either way`(
        withCephMon: Bool
    ) throws {
        let (first, environment) = try TestEnvironment.newCluster()
        first.shutDown()
        let monitor = try TestEnvironment.start(
            environment, program: MonitorProgram(newest: .pacific, isCephMon: withCephMon))
        func add(seconds: Double) throws -> String {
            try monitor.ask(
                "osd blocklist", ["blocklistop": "add", "addr": "10.0.0.1:0/5", "expire": .float(seconds)]
            ).status
        }
        _ = try add(seconds: 100)
        let status = try add(seconds: 10000)
        let expiry = try #require(monitor.services.osdMaps.committed.blocklist.map(\.time).first)
        #expect(status.contains("until \(expiry) "))
        #expect((expiry.since(environment.now) > .seconds(100)) == !withCephMon)
    }

    @Test func `a swift-ceph-mon that has not announced extensions prevents them too`() throws {
        let (monitor, _) = try TestEnvironment.newCluster()
        let current = Voter(ReleaseLimit(of: .own), metadata: monitor.ownMetadata.values)
        let earlier = Voter(ReleaseLimit(of: .own), metadata: [MonitorProgram.metadataKey: "swift-ceph-mon"])
        #expect(QuorumTerms(of: [current, current], at: .pacific).canExtendBlocklist)
        #expect(!QuorumTerms(of: [current, earlier], at: .pacific).canExtendBlocklist)
    }

    @Test func `an extension is not blamed for the state of an OSD`() throws {
        let (monitor, environment) = try TestEnvironment.newCluster()
        _ = try monitor.ask("osd new", ["uuid": "6f1ea28c-5a0c-4d5e-9d4e-2f1f1b1c9e11"])
        func blame() throws -> [String] {
            try Blame(BlameSubject(["osd", "0"]), in: environment.store).changes(last: 1).shown.map {
                "\($0.title) \($0.version)"
            }
        }
        let before = try blame()
        try #require(!before.isEmpty)
        for seconds in [100.0, 10000] {
            _ = try monitor.ask(
                "osd blocklist", ["blocklistop": "add", "addr": "10.0.0.1:0/5", "expire": .float(seconds)])
        }
        #expect(try blame() == before)
    }
}
