import CephEncoding
import CephMessages
import Foundation
import NIOConcurrencyHelpers
import NIOCore
import SeededRandom
import TestSupport

/// Clients that read and write a few registers, each through one monitor, and record the history.
///
/// Plain registers are config-keys. Compare-and-set registers are CRUSH buckets, which are renamed.
final class RegisterClients: Sendable {
    private struct State: Sendable {
        var history = RegisterHistory()
        /// The last known value of each compare-and-set register.
        var latest: [String: String] = [:]
        var lastValue = 0
        var isStopped = false
    }

    private static let written = ["k0", "k1"]
    private static let replaced = ["cas0", "cas1"]
    private let identity: DirectClient.Identity
    private let fsid: CephUUID
    private let monitors: [(name: String, address: EntityAddress)]
    private let state = NIOLockedValueBox(State())
    private let start = ContinuousClock.now

    init(_ cluster: OwnCluster, fsid: CephUUID) throws {
        identity = try .admin(of: cluster)
        self.fsid = fsid
        monitors = zip(cluster.names, cluster.addresses).compactMap { name, text in
            EntityAddressVector(text)?.msgr2.map { (name, $0) }
        }
    }

    private var now: Double { (ContinuousClock.now - start) / .seconds(1) }

    /// Runs `body` while the clients work, and then reads every register at every monitor.
    func history(clients: Int, seed: UInt64, while body: () throws -> Void) async throws -> RegisterHistory {
        try await prepare()
        try await withThrowingTaskGroup(of: Void.self) { tasks in
            for number in 0..<clients {
                tasks.addTask { await self.work(number, SeededRandom(seed: seed &* 1000 &+ UInt64(number))) }
            }
            defer { state.withLockedValue { $0.isStopped = true } }
            try body()
        }
        for (name, address) in monitors {
            let client = try await DirectClient.admitted(identity, to: address)
            for register in Self.written + Self.replaced {
                await act(client, .read, register, "", by: "the last look at \(name)")
            }
            await client.shutDown()
        }
        return state.withLockedValue { $0.history }
    }

    /// Gives each register its first value.
    private func prepare() async throws {
        let client = try await DirectClient.admitted(identity, to: monitors[0].address)
        for register in Self.written { await act(client, .write, register, "\(register).0", by: "the first") }
        for register in Self.replaced {
            let began = now
            for command in [
                #"{"prefix":"osd crush add-bucket","name":"\#(register)","type":"root"}"#,
                #"{"prefix":"osd crush add-bucket","name":"\#(register).0","type":"host"}"#,
                #"{"prefix":"osd crush move","name":"\#(register).0","args":["root=\#(register)"]}"#,
            ] {
                let reply = await client.command(command, of: fsid, within: .seconds(30))
                guard reply?.result == 0 else {
                    throw OwnCluster.Failure(description: "\(command): \(reply?.resultString ?? "no answer")")
                }
            }
            let first = RegisterHistory.Operation(
                .write, register, "\(register).0", began...now, by: "the first")
            state.withLockedValue { $0.history.operations.append(first) }
        }
        await client.shutDown()
    }

    private func work(_ number: Int, _ random: SeededRandom) async {
        var random = random
        let (name, address) = monitors[number % monitors.count]
        var client: DirectClient?
        while !state.withLockedValue({ $0.isStopped }) {
            try? await Task.sleep(for: .milliseconds(Int.random(in: 0...150, using: &random)))
            if client?.hasEnded ?? true {
                await client?.shutDown()
                client = await DirectClient.connected(identity, to: address, within: .seconds(6))
            }
            guard let client else { continue }
            let register = (Self.written + Self.replaced).randomElement(using: &random) ?? ""
            let isRead = Bool.random(using: &random)
            let (value, latest) = state.withLockedValue { state in
                state.lastValue += 1
                return ("\(register).\(state.lastValue)", state.latest[register] ?? "\(register).0")
            }
            let change: RegisterHistory.Action = Self.replaced.contains(register) ? .replace(latest) : .write
            await act(client, isRead ? .read : change, register, value, by: "client \(number) of \(name)")
        }
        await client?.shutDown()
    }

    private func act(
        _ client: DirectClient, _ action: RegisterHistory.Action, _ register: String, _ value: String,
        by name: String
    ) async {
        let isReplaced = Self.replaced.contains(register)
        let command =
            switch action {
            case .read where isReplaced: #"{"prefix":"osd crush ls","node":"\#(register)"}"#
            case .read: #"{"prefix":"config-key get","key":"\#(register)"}"#
            case .write: #"{"prefix":"config-key set","key":"\#(register)","val":"\#(value)"}"#
            case .replace(let old):
                #"{"prefix":"osd crush rename-bucket","srcname":"\#(old)","dstname":"\#(value)"}"#
            }
        let began = now
        let reply = await client.command(command, of: fsid, within: .seconds(6))
        var operation = RegisterHistory.Operation(action, register, value, began...now, .unknown, by: name)
        switch (action, reply?.result) {
        case (.read, 0):
            operation.value = String(buffer: reply?.data ?? ByteBuffer())
                .trimmingCharacters(in: .whitespacesAndNewlines)
            operation.outcome = .done
        case (.read, _): return
        case (_, 0): operation.outcome = .done
        // The bucket does not exist, or the new name is taken.
        case (.replace, -2), (.replace, -17): operation.outcome = .refused
        default: break
        }
        let finished = operation
        state.withLockedValue { state in
            state.history.operations.append(finished)
            if isReplaced, finished.outcome == .done { state.latest[register] = finished.value }
        }
    }
}
