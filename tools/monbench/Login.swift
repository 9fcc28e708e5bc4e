import ArgumentParser
import Foundation
import Messenger
import NIOCore

/// As whom the clients of a run log in.
struct Login: ParsableArguments {
    @Option(help: "The cephx entity to authenticate as.")
    var name = "client.admin"

    @Option(help: "Keyring file (default: the one in ceph.conf).")
    var keyring: String?

    /// The configuration in a file, once one of its monitors has accepted a client. The clients of a run would wait for ever.
    func target(
        _ file: String, within seconds: Int = 30, _ group: any EventLoopGroup
    ) async throws -> MonClientConfiguration {
        // A relative path in ceph.conf starts at that file's folder, one on the command line at the present one.
        let overrides = keyring.map { [(name: "keyring", value: URL(fileURLWithPath: $0).path)] } ?? []
        let target = try MonClientConfiguration(file: file, name: name, overrides: overrides)
        let client = MonClient(group: group, configuration: target)
        let limit = Task {
            try await Task.sleep(for: .seconds(seconds))
            await client.shutdown()
        }
        defer { limit.cancel() }
        do {
            try await client.connect()
        } catch MonClientError.shutDown {
            throw BenchError(
                "no monitor in \(file) replied within \(seconds) s; check that they are running and have a quorum"
            )
        }
        await client.shutdown()
        return target
    }
}
