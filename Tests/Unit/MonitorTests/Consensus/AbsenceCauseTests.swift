import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import Consensus
import MonitorServices
import TestClusters
import Testing

@testable import Monitor

struct AbsenceCauseTests {
    private let quorum: SteppedQuorum

    init() throws { quorum = try SteppedQuorum(settings: ["mon_down_mkfs_grace": "0"]) }

    private func detail(of code: String) throws -> String {
        try quorum.advance(seconds: 15)
        return try #require(quorum.monitors[0].services.health.report.checks.checks[code]).detail
            .joined()
    }

    @Test func `MON_DOWN names a wrong key for as long as that monitor runs`() throws {
        quorum.isolated = 2
        #expect(try detail(of: "MON_DOWN").hasSuffix("(out of quorum)"))
        let addresses = try #require(quorum.monitors[0].monmap.info(ofRank: 2)).publicAddresses
        quorum.monitors[0].peerRefuses(addresses)
        #expect(try detail(of: "MON_DOWN").contains("different mon. key"))
        quorum.monitors[0].record(.unreachable("Connection refused"), at: addresses)
        #expect(try detail(of: "MON_DOWN").hasSuffix("(out of quorum)"))
    }

    @Test func `health names a monitor that has reached its session limit`() throws {
        quorum.monitors[1].sessionLimit = 1
        #expect(try detail(of: "MON_SESSION_LIMIT").hasPrefix("mon.b has reached"))
    }

    @Test(arguments: [false, true])
    func `only an authenticated peer learns that a sync has stalled`(isAuthenticated: Bool) throws {
        quorum.loses = { ($0 as? MMonSync)?.op == .getChunk }
        try quorum.rebuild(2, with: quorum.monitors[0].monmap)
        try quorum.advance(seconds: 30)
        let session = quorum.connect(EntityName(.client, 7), at: EntityAddressVector(), to: 2)
        session.isAuthenticated = isAuthenticated
        quorum.monitors[2].receive(MessageEnvelope(MPing()), on: session.connection)
        let reply = try #require((quorum.environments[2].sent.last?.message.body as? MPing)?.status)
        for part in ["sync_cookie", "from mon.a", "but nothing for", "diagnosis"] {
            #expect(reply.contains(part) == isAuthenticated, "\(part)")
        }
    }
}
