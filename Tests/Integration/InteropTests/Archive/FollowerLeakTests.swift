import ClusterArchive
import Foundation
import MonitorStore
import SeededRandom
import TestSupport
import Testing

/// Followers and backups must leave Ceph's monitor as they found it. Another follower or backup on this host changes
/// the nonces that these use, and so the number of sessions.
@Suite(.tier(.ceph), .enabled(if: CephMonitor.isInstalled, "Ceph's programs are not installed"), .serialized)
struct FollowerLeakTests {
    private static let rounds = Tier.count(3, long: 500)
    private static let roots: [CephRoot?] = [nil] + (Tier.current < .all ? [] : CephRoot.all)

    private struct Resources {
        let sessions: Int
        let sockets: Int
        let memory: Int
        let storeSize: Int

        init(of provider: SyncProvider) throws {
            try waitUntil("the monitor has released all copies", every: 1.0) {
                try !provider.hasOpenCopy()
            }
            try provider.compact()
            sessions = try provider.monitorSessions()
            sockets = try provider.openSockets()
            memory = try #require(provider.cluster.residentMemory())
            storeSize = try provider.storeSize()
        }
    }

    /// Kills a follower after a random number of requests, and then makes a backup.
    /// - Parameter isFull: whether both start without their files, and therefore with a full copy.
    private func runRound(_ provider: SyncProvider, isFull: Bool, _ random: inout SeededRandom) throws {
        let directory = provider.cluster.directory.path
        let (archive, backup) = ("\(directory)/\(isFull ? "new-archive" : "archive")", "\(directory)/backup")
        if isFull { for path in [archive, backup] { try? FileManager.default.removeItem(atPath: path) } }
        let last = try provider.receivedMessages() + Int.random(in: 1...(isFull ? 10 : 4), using: &random)
        let follower = try provider.start("follow", writing: archive)
        defer { if follower.isRunning { follower.crash() } }
        try waitUntil("the follower has connected", every: 0.05) {
            try provider.receivedMessages() >= last
        }
        let signal = Bool.random(using: &random) ? SIGKILL : SIGTERM
        kill(follower.processIdentifier, signal)
        #expect(follower.waitForEnd() == 128 + signal)
        try provider.monctl("backup", "--to", backup)
    }

    /// Commits a change, and waits until the archive has it.
    private func record(_ key: String, _ provider: SyncProvider, in archive: String) throws {
        try provider.monctl("config-key", "set", key, "x")
        try waitUntil("the archive has \(key)") {
            (try? Archive(path: archive).state(at: nil).store.value(of: StoreKey("mon_config_key", key)))
                != nil
        }
    }

    @Test(arguments: roots)
    func `Connects, kills and backups leave two sessions, and no memory, sockets or files`(root: CephRoot?)
        throws
    {
        // The monitor releases the copy of a killed follower after twice mon_sync_timeout.
        let timeout = Tier.current < .all ? 2 : 10
        let provider = try SyncProvider(
            root: root,
            options: """
                mon_sync_max_payload_keys = 8
                mon_sync_timeout = \(timeout)
                mon_tick_interval = 1
                # Each poll of the admin socket would commit an audit log entry.
                clog_to_monitors = false
                """)
        let initialSessions = try provider.monitorSessions()
        let follower = try FollowingProcess(provider.cluster)
        try record("first", provider, in: follower.archive)
        follower.kill()
        var random = SeededRandom(seed: 1)
        // The first rounds fill the monitor's caches.
        for round in 0...Self.rounds / 20 { try runRound(provider, isFull: round % 2 == 1, &random) }
        let before = try Resources(of: provider)
        for round in 0..<Self.rounds {
            if round % 50 == 0 { try provider.monctl("config-key", "set", "round", "\(round)") }
            try runRound(provider, isFull: round % 3 == 0, &random)
        }
        let after = try Resources(of: provider)
        print("\(root?.release ?? "pacific"), \(Self.rounds) rounds: from \(before) to \(after)")
        #expect(before.sessions == initialSessions + 2 && after.sessions == before.sessions)
        // The admin socket may not have closed its last connection yet.
        #expect(after.sockets <= before.sockets + 1)
        // Ceph keeps its last 10,000 log lines in memory, and the store has the commits of this test.
        #expect(after.memory <= before.memory + 16 << 20)
        #expect(after.storeSize <= before.storeSize + 256 << 10)
        try follower.start()
        try record("last", provider, in: follower.archive)
        #expect(try Archive(path: follower.archive).gaps().isEmpty)
        #expect(try provider.stop() == 0)
    }

    @Test(arguments: roots)
    func `The monitor stops cleanly while a follower connects or polls`(root: CephRoot?) throws {
        let provider = try SyncProvider(root: root, options: "")
        let follower = try FollowingProcess(provider.cluster)
        try record("first", provider, in: follower.archive)
        var random = SeededRandom(seed: 2)
        for round in 0...Self.rounds / 20 {
            if round > 0 {
                try provider.cluster.start()
                try provider.cluster.waitForQuorum()
            }
            follower.kill()
            let last = try provider.receivedMessages() + Int.random(in: 1...6, using: &random)
            try follower.start()
            try waitUntil("the follower has connected", every: 0.01) {
                try provider.receivedMessages() >= last
            }
            #expect(try provider.stop() == 0, "round \(round): \(provider.cluster.log().suffix(2000))")
        }
    }

    /// Ceph 16.2 and 18.2 close their store before the iterator of an open copy, and crash. No client can prevent this.
    @Test(.tier(.all), arguments: roots)
    func `A monitor that is stopped during a full copy starts again with its data`(root: CephRoot?) throws {
        let provider = try SyncProvider(root: root)
        try provider.monctl("config-key", "set", "kept", "x")
        try provider.suspendDuringFullCopy("backup").crash()
        let status = try provider.stop()
        print("\(root?.release ?? "pacific"), stopped during a full copy: \(status ?? -1)")
        #expect(status == 0 || [SIGABRT, SIGSEGV].contains(status) && root?.release != "tentacle")
        try provider.cluster.start()
        try provider.monctl("config-key", "get", "kept")
    }
}
