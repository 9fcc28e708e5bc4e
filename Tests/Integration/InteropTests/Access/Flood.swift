import CephCluster
import CephEncoding
import CephMessages
import Foundation
import NIOConcurrencyHelpers
import NIOCore
import NIOPosix
import TestSupport

/// Floods a monitor until stopped, with unauthenticated connections, clients that do not read their replies,
/// logged authentication failures and metrics requests, all at once.
final class Flood: Sendable {
    private static let strangers = 5000
    private static let deafClients = 200
    /// The number of 60 kB replies that each non-reading client requests.
    private static let answers = 100

    private let addresses: EntityAddressVector
    private let admin: DirectClient.Identity
    private let fsid: CephUUID
    private let metricsPort: UInt16
    private let isStopped = NIOLockedValueBox(false)
    private let deaf = NIOLockedValueBox<[DirectClient]>([])
    private let deafGroup = MultiThreadedEventLoopGroup(numberOfThreads: 1)
    private let refusedGroup = MultiThreadedEventLoopGroup(numberOfThreads: 1)
    private let gate = DispatchSemaphore(value: 0)

    init(
        _ addresses: EntityAddressVector, of fsid: CephUUID, admin: DirectClient.Identity, metricsPort: UInt16
    ) {
        (self.addresses, self.fsid, self.admin, self.metricsPort) = (addresses, fsid, admin, metricsPort)
    }

    /// Lowers the calling thread's priority. A real flood comes from other hosts, so it must not take CPU
    /// time from the monitor and its clients.
    private static func stepBack() { setpriority(__priority_which_t(PRIO_PROCESS.rawValue), 0, 19) }

    /// Runs `body` once all floods have started.
    func during<Value>(_ body: () async throws -> Value) async throws -> Value {
        for group in [deafGroup, refusedGroup] { try await group.next().submit(Self.stepBack).get() }
        await connectDeaf()
        Thread.detachNewThread { self.comeAndGo() }
        for _ in 0..<2 { Thread.detachNewThread { self.askForMetrics() } }
        for _ in 0..<4 { Task { await self.beRefused() } }
        let result: Result<Value, any Error>
        do { result = .success(try await body()) } catch { result = .failure(error) }
        isStopped.withLockedValue { $0 = true }
        gate.signal()
        for client in deaf.withLockedValue({ $0 }) { await client.shutDown() }
        for group in [deafGroup, refusedGroup] { try await group.shutdownGracefully() }
        return try result.get()
    }

    private var isOver: Bool { isStopped.withLockedValue { $0 } }

    /// Connects clients whose only thread blocks as soon as their requests are sent.
    private func connectDeaf() async {
        guard let address = addresses.msgr2 else { return }
        for _ in 0..<Self.deafClients {
            if let client = await DirectClient.connected(admin, to: address, group: deafGroup) {
                deaf.withLockedValue { $0.append(client) }
            }
        }
        let request = MMonCommand(fsid: fsid, command: [#"{"prefix":"config-key get","key":"large"}"#])
        for client in deaf.withLockedValue({ $0 }) { for _ in 0..<Self.answers { client.send(request) } }
        let loop = deafGroup.next()
        loop.execute { loop.execute { loop.execute { self.gate.wait() } } }
    }

    /// Keeps as many sockets open as possible, and continually replaces some of them.
    private func comeAndGo() {
        Self.stepBack()
        let ports = addresses.addresses.map(\.socket.port)
        var peers = CircularBuffer<RawPeer>()
        while !isOver {
            for number in 0..<200 {
                if let peer = try? RawPeer(port: ports[number % ports.count], waits: false) {
                    peers.append(peer)
                }
            }
            if peers.count > Self.strangers { peers.removeFirst(peers.count - Self.strangers) }
            usleep(50_000)
        }
    }

    private func askForMetrics() {
        Self.stepBack()
        let request = Array("GET /metrics HTTP/1.1\r\nHost: x\r\n\r\n".utf8)
        while !isOver {
            guard let peer = try? RawPeer(port: metricsPort) else {
                usleep(10_000)
                continue
            }
            for _ in 0..<200 { peer.send(request) }
            _ = peer.isEnded(within: 2)
        }
    }

    private func beRefused() async {
        guard let address = addresses.legacy else { return }
        var stranger = admin
        stranger.entity = AuthEntityName(.client, String(repeating: "nobody", count: 100))
        stranger.keyring?.keys[stranger.entity] = admin.keyring?.keys[admin.entity]
        while !isOver {
            await DirectClient.connected(
                stranger, to: address, within: .seconds(2), group: refusedGroup)?.shutDown()
        }
    }
}
