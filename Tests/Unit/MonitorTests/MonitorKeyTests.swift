import CephAuth
import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import Consensus
import ConsensusTypes
import MonitorStore
import NIOCore
import TestClusters
import Testing

@testable import CephCommands
@testable import Monitor
@testable import MonitorServices

/// Tests the sessions and the valid keys of three monitors when a key is replaced.
@Suite struct MonitorKeyTests {
    private static let name = AuthEntityName(.mon)
    private let quorum: SteppedQuorum
    private let old: CryptoKey
    private var monitors: [Monitor] { quorum.monitors }

    init() throws {
        quorum = try SteppedQuorum(settings: [:], release: .squid)
        let keyring = try KeyRing(
            text: "[mon.]\n\tkey = AQA2gwFrhBYdBRAA7zbzgBrGJdMSMhBgMuGtyA==\n\tcaps mon = \"allow *\"\n")
        old = try #require(keyring.keys[Self.name]).key
        for monitor in quorum.monitors {
            monitor.services.auth.keyring = keyring
            for session in monitor.sessionsInOrder { session.acceptMonitor(key: old) }
        }
    }

    private func keys(of rank: Int) throws -> KeyServer {
        try #require(monitors[rank].services.auth.keyServer)
    }

    @discardableResult
    private func rotate() throws -> CryptoKey {
        try quorum.run("auth rotate", ["entity": "mon."])
        return try #require(try keys(of: 0).storedMonitorsKey)
    }

    /// Opens a session as a monitor, by default from outside the monmap.
    private func connect(
        to rank: Int, with key: CryptoKey, from address: String = "[v2:127.0.0.9:0/7]", id: UInt64 = 50
    ) throws -> Session {
        let session = Session(
            connection: ConnectionID(id), name: EntityName(.mon, -1),
            addresses: try #require(EntityAddressVector(address)))
        session.acceptMonitor(key: key)
        monitors[rank].sessionOpened(session)
        return session
    }

    /// Makes the other monitors take mon.c for a ceph-mon of this version.
    private func reportCephMon(_ version: String) throws {
        for rank in 0..<2 {
            var all = try monitors[rank].storedMonitorMetadata()
            all.monitors[2] = DaemonMetadata([
                "addrs": all.monitors[2]?["addrs"] ?? "",
                "ceph_version": "ceph version \(version) (0) squid (stable)",
            ])
            var transaction = StoreTransaction()
            transaction.put(MonitorMetadata.storeKey, CephEncoder.encode(all))
            try quorum.environments[rank].memory.apply(transaction)
        }
    }

    private var isWarning: Bool {
        monitors[0].services.health.report.checks.checks["MON_OLD_KEY_ACCEPTED"] != nil
    }

    @Test func `Each rotation ends the followers' sessions on every monitor, without an election`() throws {
        let epoch = monitors[0].electionEpoch
        var key = old
        for _ in 0..<2 {
            let followers = try (0..<3).map { try connect(to: $0, with: key) }
            #expect(followers.allSatisfy { !$0.isClosed })
            key = try rotate()
            #expect(followers.allSatisfy { $0.isClosed })
            for rank in 0..<3 { #expect(try keys(of: rank).offeredMonitorKeys == [key]) }
        }
        #expect(monitors[0].electionEpoch == epoch)
        #expect(!isWarning)
    }

    @Test func `A session ends in the turn in which its monitor commits the new key`() throws {
        let followers = try (0..<3).map { try connect(to: $0, with: old) }
        monitors[0].execute(
            CommandArguments(prefix: "auth rotate", ["entity": "mon."]), session: .localAdministrator
        ) { _ in }
        for _ in 0..<8 {
            try quorum.advanceClocks()
            while try quorum.deliver() {
                for rank in 0..<3 {
                    let isReplaced = try keys(of: rank).monitorsKey != old
                    #expect(followers[rank].isClosed == isReplaced)
                }
            }
        }
        #expect(followers.allSatisfy { $0.isClosed })
    }

    @Test func `A handshake that the rotation has overtaken opens no session`() throws {
        try rotate()
        #expect(try connect(to: 1, with: old).isClosed)
    }

    @Test func `The address of a member does not protect a session that Paxos does not use`() throws {
        let betweenPeons = try connect(to: 1, with: old, from: "[v2:127.0.0.3:3300/0,v1:127.0.0.3:6789/0]")
        let alias = try connect(to: 0, with: old, from: "v1:127.0.0.3:6789/0")
        try rotate()
        #expect(betweenPeons.isClosed)
        #expect(alias.isClosed)
        #expect(monitors[0].quorum == [0, 1, 2])
    }

    @Test func `A peon that has accepted the new key but misses its commit presents that key`() throws {
        var isCut = false
        quorum.loses = { message in
            isCut = isCut || message.as(MMonPaxos.self)?.op == .commit
            return isCut
        }
        let new = try rotate()
        #expect(try keys(of: 2).monitorsKey == old)
        #expect(try keys(of: 2).offeredMonitorKeys == [old, new])
        quorum.loses = { _ in false }
        try quorum.advance(seconds: 30)
        #expect(monitors[0].quorum == [0, 1, 2])
        #expect(try keys(of: 2).offeredMonitorKeys == [new])
    }

    @Test func `The old key is accepted, with a warning, until an older ceph-mon has the new one`() throws {
        try reportCephMon("19.2.3")
        let follower = try connect(to: 0, with: old)
        try rotate()
        let new = try rotate()
        #expect(try keys(of: 0).acceptedMonitorKeys == [new, old])
        #expect(isWarning)
        #expect(!follower.isClosed)
        let address = "[v2:127.0.0.3:3300/0,v1:127.0.0.3:6789/0]"
        for rank in 0..<2 { _ = try connect(to: rank, with: new, from: address, id: 2) }
        // The old key cannot prolong its own validity.
        _ = try connect(to: 1, with: old, from: address, id: 51)
        try quorum.advance(seconds: 15)
        for rank in 0..<2 { #expect(try keys(of: rank).offeredMonitorKeys == [new]) }
        #expect(!isWarning)
        #expect(follower.isClosed)
    }

    @Test func `A newer ceph-mon needs the old key only after the removal of the new one`() throws {
        try reportCephMon("19.2.6")
        let new = try rotate()
        #expect(try keys(of: 0).offeredMonitorKeys == [new])
        #expect(!isWarning)
        try quorum.run("auth rm", ["entity": "mon."])
        #expect(try keys(of: 0).offeredMonitorKeys == [old])
    }

    @Test func `Removing the entry does not bring the old key back`() throws {
        let new = try rotate()
        try quorum.run("auth rm", ["entity": "mon."])
        for rank in 0..<3 { #expect(try keys(of: rank).offeredMonitorKeys == [new]) }
    }

    @Test func `A pending key replaces the old key when it is committed`() throws {
        let follower = try connect(to: 2, with: old)
        try quorum.run("auth get-or-create-pending", ["entity": "mon."])
        #expect(!follower.isClosed)
        try quorum.run("auth commit-pending", ["entity": "mon."])
        #expect(follower.isClosed)
    }

    @Test func `A monitor that prefers its keyring accepts both keys, with a warning`() throws {
        monitors[1].services.auth.prefersKeyring = true
        let new = try rotate()
        #expect(try keys(of: 1).acceptedMonitorKeys == [old, new])
        #expect(isWarning)
    }

    @Test func `The reply to a rotation names the monitors that miss it`() throws {
        quorum.isolated = 2
        try quorum.advance(seconds: 30)
        var status = ""
        monitors[0].execute(
            CommandArguments(prefix: "auth rotate", ["entity": "mon."]), session: .localAdministrator
        ) {
            status = $0.status
        }
        try quorum.advance(seconds: 5)
        #expect(status.hasPrefix("out of the quorum: mon.c;"))
    }

    @Test(arguments: [0, 1])
    func `A client whose key is rotated reads the new key only from its own rotation`(rank: Int) throws {
        let name = AuthEntityName(.client, "admin")
        let entry = try #require(monitors[0].services.auth.auth(of: name))
        let sessions = (0..<2).map { _ in
            quorum.connect(EntityName(.client, -1), at: EntityAddressVector(), to: rank)
        }
        let commands = [
            #"{"prefix": "auth rotate", "entity": "client.admin"}"#,
            #"{"prefix": "auth caps", "entity": "client.admin", "caps": ["mon", "allow *"]}"#,
        ]
        for session in sessions {
            try #require(session.accept(AuthResult(entityName: name, allowAll: true, provenKey: entry.key)))
        }
        for (session, command) in zip(sessions, commands) {
            var message = MMonCommand()
            message.fsid = monitors[0].monmap.fsid
            message.command = [command]
            monitors[rank].receive(MessageEnvelope(message), on: session.connection)
        }
        try quorum.advance(seconds: 5)
        let new = try #require(monitors[0].services.auth.auth(of: name)).key
        let hasNewKey = sessions.map { session in
            quorum.sent.filter { $0.connection == session.connection }.contains {
                String(buffer: $0.message.body.data).contains("\(new)")
            }
        }
        #expect(hasNewKey == [true, false])
    }
}
