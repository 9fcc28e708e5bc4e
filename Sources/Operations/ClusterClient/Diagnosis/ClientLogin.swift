import CephEncoding
import Messenger
import NIOPosix

/// The result of doing what `ceph status` does on this host.
enum ClientLogin: Equatable, Sendable {
    case accepted, refused, unanswered
    /// Nothing is known about the client, for this reason.
    case untested(String)
    /// Ceph's programs cannot read the configuration or the keyring.
    case misconfigured(String)
    /// The login works at an address of `mon_host`, but not at these, which the client then takes from the monmap.
    case stranded([EntityAddress])

    private typealias Deadline = ContinuousClock.Instant

    /// Takes up to eight seconds.
    init(on host: HostFacts) async {
        let deadline = Deadline.now + .seconds(8)
        do {
            let configuration = try await host.readStrictly()
            let result = await Self.run(configuration, until: deadline)
            let missingKey = configuration.missingKeyring.map { _ in
                "the key of \(configuration.name) was not found"
            }
            let doubt = result == .accepted ? host.doubt(about: configuration) : missingKey
            self = doubt.map(ClientLogin.untested) ?? result
        } catch let error as RejectedByCeph {
            self = .misconfigured("\(error)")
        } catch {
            // This user may not be the one who runs `ceph`, and a monitor's host need not have a client's key.
            self = .untested("\(error)")
        }
    }

    /// Ceph's client fetches the monmap in one session, and opens a second one for its work. It uses only a monitor's first address.
    private static func run(_ configuration: MonClientConfiguration, until deadline: Deadline) async
        -> ClientLogin
    {
        let listed = configuration.monitors.compactMap(\.addresses.first)
        let first = await hunt(listed, configuration, until: deadline) { client in
            try await client.connect()
            return client.monMap?.monitors.compactMap(\.value.publicAddresses.addresses.first) ?? []
        }
        guard let members = first.value else { return first.isRefused ? .refused : .unanswered }
        let second = await hunt(members, configuration, until: deadline) { client in
            try await client.command(#"{"prefix":"status","format":"json"}"#)
        }
        guard let reply = second.value else { return second.isRefused ? .refused : .stranded(members) }
        return reply.code == 0
            ? .accepted : .untested("\(configuration.name) logs in, but 'status' fails: \(reply.status)")
    }

    /// Runs a session with each address at once, and returns the first result.
    private static func hunt<Value: Sendable>(
        _ addresses: [EntityAddress], _ configuration: MonClientConfiguration, until deadline: Deadline,
        _ work: @escaping @Sendable (MonClient) async throws -> Value
    ) async -> (value: Value?, isRefused: Bool) {
        let clients = addresses.map { address in
            var single = configuration
            single.monitors = [EntityAddressVector([address])]
            single.onlyKind = address.kind
            return MonClient(group: MultiThreadedEventLoopGroup.singleton, configuration: single)
        }
        // Only a shutdown ends a connection attempt.
        let timeout = Task {
            try? await Task.sleep(until: deadline)
            for client in clients { await client.shutdown() }
        }
        var outcome = (value: Value?.none, isRefused: false)
        await withThrowingTaskGroup(of: Value.self) { group in
            for client in clients { group.addTask { try await work(client) } }
            while outcome.value == nil, let result = await group.nextResult() {
                outcome.value = try? result.get()
                if case .failure(MonClientError.authentication) = result { outcome.isRefused = true }
            }
            timeout.cancel()
        }
        await timeout.value
        return outcome
    }
}
