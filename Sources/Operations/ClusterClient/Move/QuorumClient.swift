import CephCluster
import CephCommands
import CephEncoding
import FoundationEssentials
import Messenger
import NIOCore

/// The monmap and the members of the current quorum.
struct ObservedQuorum {
    var map: MonMap
    var members: [String]
    var leader: String
    /// The monitors that run ceph-mon. They lack swift-ceph-mon's options, and exit when their address changes.
    var cephMonitors: Set<String>
}

/// Sends commands to a cluster whose monitors are changing addresses. Each command uses a new connection.
final class QuorumClient {
    private var configuration: MonClientConfiguration
    private let timeout: Int
    private let callbacks: ClientCallbacks

    init(_ configuration: MonClientConfiguration, timeout: Int, callbacks: ClientCallbacks) {
        (self.configuration, self.timeout, self.callbacks) = (configuration, timeout, callbacks)
    }

    private struct Status: Decodable {
        var quorumNames: [String]
        var quorumLeaderName: String
    }

    private struct Metadata: Decodable {
        var name: String
        var monitorProgram: String?
    }

    /// - Parameter timeout: seconds to wait for each reply; nil uses the client's timeout.
    func state(timeout: Int? = nil) async throws -> ObservedQuorum {
        let status = try JSONDecoder.forReplies.decode(
            Status.self, from: try await send("quorum_status", timeout: timeout))
        let map = try CephDecoder.decode(
            MonMap.self, from: .init(bytes: try await send("mon getmap", format: nil, timeout: timeout)),
            named: "the monmap")
        // The old addresses stay in the list, because a monitor may not have moved yet.
        for info in map.monitors.values where !configuration.monitors.contains(info.publicAddresses) {
            configuration.monitors.insert(info.publicAddresses, at: 0)
        }
        let all = try JSONDecoder.forReplies.decode(
            [Metadata].self, from: try await send("mon metadata", timeout: timeout))
        return ObservedQuorum(
            map: map, members: status.quorumNames, leader: status.quorumLeaderName,
            cephMonitors: Set(all.filter { $0.monitorProgram == nil }.map(\.name)))
    }

    func setAddresses(_ addresses: EntityAddressVector, of name: String) async throws {
        _ = try await send("mon set-addrs", ["name": name, "addrs": "\(addresses)"])
    }

    /// Waits until all monitors are in quorum, with the named monitor at `addresses`.
    /// - Returns: false after a timeout.
    func waitForQuorum(with name: String, at addresses: EntityAddressVector, seconds: Int) async throws
        -> Bool
    {
        let end = ContinuousClock.now + .seconds(seconds)
        while ContinuousClock.now < end {
            // Commands time out during an election.
            if let state = try? await state(timeout: 5), state.members.contains(name),
                state.members.count == state.map.count,
                state.map.monitors[name]?.publicAddresses == addresses
            {
                return true
            }
            try await Task.sleep(for: .milliseconds(300))
        }
        return false
    }

    /// Sends a command and returns its output.
    /// - Throws: ``ClientError`` after a timeout, or if the monitors reject the command.
    func send(
        _ prefix: String, _ arguments: [String: String] = [:], format: String? = "json", force: Bool = false,
        timeout: Int? = nil
    ) async throws -> Data {
        var command = CommandArguments(prefix: prefix)
        for (name, value) in arguments { command[name] = .string(value) }
        if let format { command["format"] = .string(format) }
        if force { command["force"] = .bool(true) }
        let json = try command.json()
        let session = CommandSession(configuration, callbacks: callbacks)
        let result: Result<MonClientReply, any Error>
        do {
            result = .success(try await session.send(json, timeout: timeout ?? self.timeout))
        } catch {
            result = .failure(error)
        }
        await session.close()
        let reply = try result.get()
        guard reply.code == 0 else {
            throw ClientError(description: "the monitors rejected '\(prefix)': \(reply.status)")
        }
        return Data(reply.output.readableBytesView)
    }
}
