import CephCluster
import CephEncoding
import NIOConcurrencyHelpers
import NIOCore
import NIOPosix
import Testing

@testable import Messenger

/// Attempts to connect whose circumstances change before their event loop gets to them.
///
/// The peers have no IP address, so no socket is opened.
@Suite struct OvertakenAttemptTests {
    /// Runs `body` while a new event loop is busy, and then lets the loop finish the tasks that `body` has queued.
    private func whileLoopIsBusy<Result>(
        _ body: (any EventLoop) -> Result, then check: (Result) -> Void
    ) throws {
        let group = MultiThreadedEventLoopGroup(numberOfThreads: 1)
        let loop = group.next()
        let gate = NIOLock()
        let result = gate.withLock {
            loop.execute { gate.withLock {} }
            return body(loop)
        }
        try loop.submit {}.wait()
        check(result)
        try group.syncShutdownGracefully()
    }

    @Test func `the failure of a replaced attempt is ignored`() throws {
        let journal = OfflineEndpoint.Journal()
        var configuration = MessengerConfiguration(name: EntityName(.client, -1), policies: .client)
        configuration.initialBackoff = .hours(1)
        configuration.maximumBackoff = .hours(1)
        try whileLoopIsBusy { loop in
            let messenger = Messenger(group: loop, configuration: configuration, dispatcher: journal)
            let connection = messenger.connect(to: OfflineEndpoint.addresses(9), type: .mon)
            connection.state.withLockedValue { $0.isBackingOff = true }
            connection.wake()
            return connection
        } then: { connection in
            #expect(journal.state.withLockedValue { $0.failures } == ["no answer"])
            connection.markDown()
        }
    }

    @Test func `a peer that waits does not restart a running attempt`() throws {
        let configuration = MessengerConfiguration(name: EntityName(.client, -1), policies: .client)
        try whileLoopIsBusy { loop in
            let messenger = Messenger(group: loop, configuration: configuration, dispatcher: Recorder())
            let connection = messenger.connect(to: OfflineEndpoint.addresses(9), type: .mon)
            // The backoff ends, and its timer starts an attempt.
            connection.state.withLockedValue { $0.isBackingOff = true }
            messenger.connect(connection)
            connection.wake()
            defer { connection.markDown() }
            return connection.state.withLockedValue { $0.attempt }
        } then: { attempt in
            #expect(attempt == 0)
        }
    }

    @Test(arguments: [false, true])
    func `a client keeps only the connection of an attempt that it still wants`(isRetried: Bool) throws {
        var configuration = MonClientConfiguration(
            monitors: [OfflineEndpoint.addresses(9)], name: TestKeys.admin, keyring: KeyRing())
        configuration.huntInterval = .hours(1)
        try whileLoopIsBusy { loop in
            let client = MonClient(group: loop, configuration: configuration)
            client.command("{}") { _ in }
            client.fail(.noMonitors, isFinal: false)
            if isRetried { client.command("{}") { _ in } }
            return client
        } then: { (client: MonClient) in
            // The first attempt has made connection 1, and the second one connection 2.
            #expect(client.state.withLockedValue { $0.connection }?.id == (isRetried ? 2 : nil))
            #expect(client.messenger?.connections.count == (isRetried ? 1 : 0))
            client.fail(.shutDown, isFinal: true)
        }
    }
}
