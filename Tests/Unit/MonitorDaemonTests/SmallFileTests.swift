import Foundation
import MonitorDaemon
import MonitorStore
import NIOCore
import NIOPosix
import TestSupport
import Testing

@Suite(.ownThreads) struct SmallFileTests {
    @Test func `Closing the environment waits until the newest text of a small file is written`() async throws
    {
        let directory = try TemporaryDirectory()
        let path = directory.path
        let loop = MultiThreadedEventLoopGroup.singleton.next()
        let written = try await loop.submit {
            var options = StoreOptions()
            options.createIfMissing = true
            let environment = try DaemonEnvironment(
                loop: loop, store: try StoreEngine.leveldb.open("\(path)/store.db", options: options),
                dataDirectory: path, log: QuietLog())
            for version in 1...5 { environment.writeFile("external_log_to", "\(version)\n") }
            environment.close()
            return try String(contentsOfFile: "\(path)/external_log_to", encoding: .utf8)
        }.get()
        #expect(written == "5\n")
        let names = try FileManager.default.contentsOfDirectory(atPath: directory.path)
        #expect(names.sorted() == ["external_log_to", "store.db"])
    }
}
