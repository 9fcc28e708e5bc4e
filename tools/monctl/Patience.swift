import CephEncoding
import CephTypes
import FoundationEssentials
import Messenger
import NIOCore
import NIOPosix
import SystemPackage

/// Waits for answers. When one takes long it says why, and in the end it gives up.
struct Patience: Sendable {
    let client: MonClient
    let target: MonClientConfiguration
    let group: MultiThreadedEventLoopGroup

    /// Who has not answered.
    enum Silent: Sendable {
        case connection, monitor, manager
        case daemon(Daemon)
    }

    /// Seconds without a word.
    private static let quiet = 5

    /// Lets a client in, and ends it.
    /// - Parameter limit: seconds within which a monitor must let it in.
    static func withClient(
        of target: MonClientConfiguration, _ limit: Int, _ body: (Patience) async throws -> Void
    ) async throws {
        let group = MultiThreadedEventLoopGroup(numberOfThreads: 1)
        let client = MonClient(group: group, configuration: target)
        let patience = Patience(client: client, target: target, group: group)
        do {
            try await patience.wait(limit, for: .connection) { try await client.connect() }
            try await body(patience)
        } catch {
            await client.shutdown()
            try? await group.shutdownGracefully()
            throw error
        }
        await client.shutdown()
        try await group.shutdownGracefully()
    }

    /// - Parameters:
    ///   - daemon: nil for whichever monitor answers.
    ///   - limit: seconds; 0 has no limit.
    ///   - isForManager: whether the monitor has to ask the manager.
    func answer(
        of daemon: Daemon?, _ json: String, _ input: ByteBuffer = ByteBuffer(), within limit: Int,
        isForManager: Bool = false
    ) async throws -> MonClientReply {
        guard let daemon else {
            return try await wait(limit, for: isForManager ? .manager : .monitor) { [client] in
                try await client.command(json, input: input)
            }
        }
        return try await wait(limit, for: .daemon(daemon)) { [client] in
            try await client.tell(daemon.type, at: daemon.addresses, json, input: input)
        }
    }

    /// - Parameter limit: seconds; 0 has no limit.
    func wait<T: Sendable>(
        _ limit: Int, for silent: Silent, _ body: @escaping @Sendable () async throws -> T
    ) async throws -> T {
        try await withThrowingTaskGroup(of: T?.self) { tasks in
            tasks.addTask { try await body() }
            if limit == 0 || limit > Self.quiet {
                tasks.addTask {
                    try await Task.sleep(for: .seconds(Self.quiet))
                    let reason = await reason(silent)
                    if !Task.isCancelled { AnswerOutput.note("no answer yet, still waiting:\n\(reason)") }
                    return nil
                }
            }
            if limit > 0 {
                tasks.addTask {
                    try await Task.sleep(for: .seconds(limit))
                    let text = "no answer within \(limit) s:\n\(await reason(silent))\n\(advice(silent))"
                    // Everything that waits for a monitor's answer fails now, and with it the first task.
                    if !silent.isDaemon { await client.shutdown() }
                    throw NoAnswer(description: text)
                }
            }
            defer { tasks.cancelAll() }
            while let result = await tasks.nextResult() {
                switch result {
                case .success(let value?): return value
                case .success(nil), .failure(MonClientError.shutDown): continue
                case .failure(let error as MonClientError) where silent.isDaemon:
                    throw NoAnswer(description: "\(error)\n\(advice(silent))")
                case .failure(MonClientError.authentication):
                    throw NoAnswer(
                        description:
                            "the monitors refuse \(target.name): authentication failed: wrong or unknown key; "
                            + "'auth get \(target.name)' shows it to an administrator")
                case .failure(let error): throw error
                }
            }
            throw MonClientError.shutDown
        }
    }

    private func reason(_ silent: Silent) async -> String {
        switch silent {
        case .manager:
            return
                "  the monitors let this client in; the command is for the cluster's manager, and none answers"
        case .daemon(let daemon): return "  \(daemon.name) at \(daemon.addresses) works on it, or is too busy"
        case .connection, .monitor:
            var lines: [String] = []
            for monitor in target.monitors { lines.append("  \(monitor) \(await state(of: monitor))") }
            return lines.joined(separator: "\n")
        }
    }

    /// What a monitor says of itself, or whether anything listens at its address.
    private func state(of monitor: EntityAddressVector) async -> String {
        struct Pong: Decodable {
            struct Status: Decodable {
                var name: String
                var state: String
                var whyNoQuorum: String?
            }
            var monStatus: Status
        }
        guard let text = await MonitorPing(target).ask(monitor, group),
            let status = try? JSONDecoder.ofAnswers.decode(Pong.self, from: Data(text.utf8)).monStatus
        else { return await monitor.listener(group) }
        if let reason = status.whyNoQuorum { return "is mon.\(status.name). \(reason)" }
        let isMember = status.state == "leader" || status.state == "peon"
        return "is mon.\(status.name), "
            + (isMember ? "in a quorum, but busy" : "in no quorum (\(status.state))")
    }

    private func advice(_ silent: Silent) -> String {
        switch silent {
        case .manager: "Start a manager: systemctl start ceph-mgr@ID"
        case .daemon(let daemon):
            "Its log tells what \(daemon.name) does: /var/log/ceph/ceph-\(daemon.name).log. "
                + "If it does not run: systemctl start \(daemon.unit)"
        case .connection, .monitor:
            "More than half of the monitors must run, and reach each other. Start those that are missing: "
                + "systemctl start ceph-mon@ID. What one that runs waits for is in its log, "
                + "/var/log/ceph/ceph-mon.ID.log, and in 'ceph daemon mon.ID mon_status'."
        }
    }
}

extension Patience.Silent {
    fileprivate var isDaemon: Bool {
        if case .daemon = self { true } else { false }
    }
}

/// Nobody answered, or there was no quorum.
struct NoAnswer: Error, CustomStringConvertible {
    let description: String
}

extension EntityAddressVector {
    /// Says whether a monitor listens at one of the addresses.
    fileprivate func listener(_ group: any EventLoopGroup) async -> String {
        var isRefused = false
        for target in addresses.compactMap({ try? $0.socketAddress() }) {
            do {
                let attempt = ClientBootstrap(group: group).connectTimeout(.seconds(2)).connect(to: target)
                try await attempt.get().close().get()
                return "runs, but is in no quorum, or too busy"
            } catch {
                isRefused = (error as? IOError)?.errnoCode == Errno.connectionRefused.rawValue
            }
        }
        return isRefused ? "no monitor runs there, but its host answers" : "its host does not answer"
    }
}
