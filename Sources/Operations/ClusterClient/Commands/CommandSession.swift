import CephEncoding
import FoundationEssentials
import Messenger
import NIOCore
import NIOPosix
import ToolAdvice

/// A client connection that sends commands with timeouts, and reports the likely cause when a reply is late.
package struct CommandSession: Sendable {
    /// The default timeout for connecting and for a monitor's reply, in seconds.
    package static let defaultTimeout = 30
    /// The number of seconds without a reply after which the likely cause is reported.
    private static let warningDelay = 5

    package let client: MonClient
    let configuration: MonClientConfiguration
    let group: MultiThreadedEventLoopGroup
    let callbacks: ClientCallbacks

    /// The party that the session is waiting for.
    enum Awaited: Sendable {
        case connection, monitor, manager
        case daemon(Daemon)

        fileprivate var isDaemon: Bool {
            if case .daemon = self { true } else { false }
        }
    }

    /// Creates a session, which connects on first use. The caller must ``close()`` it.
    init(_ configuration: MonClientConfiguration, callbacks: ClientCallbacks) {
        group = MultiThreadedEventLoopGroup(numberOfThreads: 1)
        client = MonClient(group: group, configuration: configuration)
        (self.configuration, self.callbacks) = (configuration, callbacks)
    }

    func close() async {
        await client.shutdown()
        try? await group.shutdownGracefully()
    }

    /// Connects to a monitor, runs `body`, and disconnects.
    /// - Parameter connectTimeout: seconds to connect and authenticate; 0 means no limit.
    package static func withConnection(
        to configuration: MonClientConfiguration, connectTimeout: Int, callbacks: ClientCallbacks,
        _ body: (CommandSession) async throws -> Void
    ) async throws {
        let session = CommandSession(configuration, callbacks: callbacks)
        do {
            try await session.wait(connectTimeout, for: .connection) { try await session.client.connect() }
            try await body(session)
        } catch {
            await session.close()
            throw error
        }
        await session.close()
    }

    /// Sends a command and returns the reply.
    /// - Parameters:
    ///   - daemon: nil sends the command to any monitor.
    ///   - timeout: seconds; 0 means no limit.
    ///   - isForManager: whether the monitor forwards the command to the manager.
    package func send(
        _ json: String, to daemon: Daemon? = nil, input: ByteBuffer = ByteBuffer(), timeout: Int,
        isForManager: Bool = false
    ) async throws -> MonClientReply {
        guard let daemon else {
            return try await wait(timeout, for: isForManager ? .manager : .monitor) { [client] in
                try await client.command(json, input: input)
            }
        }
        return try await wait(timeout, for: .daemon(daemon)) { [client] in
            try await client.tell(daemon.type, at: daemon.addresses, json, input: input)
        }
    }

    /// - Parameter timeout: seconds; 0 means no limit.
    private func wait<T: Sendable>(
        _ timeout: Int, for awaited: Awaited, _ body: @escaping @Sendable () async throws -> T
    ) async throws -> T {
        try await withThrowingTaskGroup(of: T?.self) { tasks in
            tasks.addTask { try await body() }
            if timeout == 0 || timeout > Self.warningDelay {
                tasks.addTask {
                    try await Task.sleep(for: .seconds(Self.warningDelay))
                    let cause = await diagnose(awaited)
                    if !Task.isCancelled { callbacks.report("no reply yet, still waiting:\n\(cause)") }
                    return nil
                }
            }
            if timeout > 0 {
                tasks.addTask {
                    try await Task.sleep(for: .seconds(timeout))
                    let text = "no reply within \(timeout) s:\n\(await diagnose(awaited))\n\(advice(awaited))"
                    // A request to a monitor ignores cancellation. Shutting down fails it, so that the group can finish.
                    if !awaited.isDaemon { await client.shutdown() }
                    throw ClientError(description: text)
                }
            }
            defer { tasks.cancelAll() }
            while let result = await tasks.nextResult() {
                switch result {
                case .success(let value?): return value
                case .success(nil), .failure(MonClientError.shutDown): continue
                case .failure(let error as MonClientError) where awaited.isDaemon:
                    throw ClientError(description: "\(error)\n\(advice(awaited))")
                case .failure(MonClientError.authentication):
                    if let error = configuration.missingKeyring { throw error }
                    throw ClientError(
                        description:
                            "cannot connect as \(configuration.name): authentication failed: wrong or unknown key, or no monitor capabilities; "
                            + "compare your keyring with 'ceph auth get \(configuration.name)'")
                case .failure(let error): throw error
                }
            }
            throw MonClientError.shutDown
        }
    }

    /// Returns the likely cause of a missing reply, one indented line per daemon.
    private func diagnose(_ awaited: Awaited) async -> String {
        switch awaited {
        case .manager:
            return "  the monitors are reachable, but this is a manager command and no manager is responding"
        case .daemon(let daemon):
            return "  \(daemon.name) at \(daemon.addresses) is still running the command, or is overloaded"
        case .connection, .monitor:
            let lines = await callbacks.diagnose(configuration)
            return (lines + [configuration.missingKeyring].compactMap { $0.map { "\($0)" } }).map {
                "  \($0)"
            }.joined(separator: "\n")
        }
    }

    private func advice(_ awaited: Awaited) -> String {
        switch awaited {
        case .manager: "Start a manager: systemctl start ceph-mgr@ID"
        case .daemon(let daemon):
            "See /var/log/ceph/ceph-\(daemon.name).log. If \(daemon.name) is not running: systemctl start \(daemon.unit)"
        case .connection, .monitor:
            client.awaitedV2Address.map(Self.advice(unreachable:))
                ?? "A majority of the monitors must be running and able to reach each other. "
                + "'\(ToolCommand.doctor)' on a monitor's host examines more causes."
        }
    }

    private static func advice(unreachable address: EntityAddress) -> String {
        "A monitor replies over msgr v1, which is not encrypted, but not at its address \(address). "
            + "Make that address reachable from this host, or pass --allow-unencrypted."
    }
}

extension JSONDecoder {
    /// A decoder for command replies, which maps keys such as `quorum_names` to `quorumNames`.
    package static var forReplies: JSONDecoder {
        let decoder = JSONDecoder()
        decoder.keyDecodingStrategy = .convertFromSnakeCase
        return decoder
    }
}
