import Foundation
import NIOCore
import NIOPosix
import TestSupport
import Testing

@testable import Monitor
@testable import MonitorDaemon

@Suite(.timeLimit(.minutes(2))) struct PollingTests {
    private let loop = MultiThreadedEventLoopGroup.singleton.next()

    @Test func `A monitor with postponed work polls its sockets after every slice`() throws {
        let directory = try TemporaryDirectory()
        let standalone = try StandaloneMonitor.create(in: "\(directory.path)/a", on: loop, synced: false)
        var ends: [CInt] = [-1, -1]
        try #require(socketpair(AF_UNIX, CInt(SOCK_STREAM.rawValue | SOCK_CLOEXEC.rawValue), 0, &ends) == 0)
        let peer = ends[1]
        defer { close(peer) }
        let socket = try ClientBootstrap(group: loop).withConnectedSocket(ends[0]).wait()
        let isOpenInSlice = (0..<4).map { _ in loop.makePromise(of: Bool.self) }
        loop.execute {
            shutdown(peer, CInt(SHUT_WR))
            standalone.monitor.turn {
                for result in isOpenInSlice {
                    standalone.monitor.turns.runOrPostpone {
                        result.succeed(socket.isActive)
                        Thread.sleep(forTimeInterval: 0.02)
                        // The messages of a slice are sent by a later task.
                        loop.execute { Thread.sleep(forTimeInterval: 0.002) }
                    }
                }
            }
        }
        #expect(try isOpenInSlice.map { try $0.futureResult.wait() } == [true, false, false, false])
        try withExtendedLifetime(directory) { try standalone.stop() }
    }
}
