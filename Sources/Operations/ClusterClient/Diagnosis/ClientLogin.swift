import CephEncoding
import Messenger
import NIOPosix

/// Whether `ceph status` works on this host. Only that command can prove it. An imitation of its steps explains a failure.
enum ClientLogin: Equatable, Sendable {
    case accepted, refused, unanswered
    /// Nothing is known about the client, for this reason.
    case untested(String)
    /// The configuration or the keyring is of no use to Ceph's client, for this reason.
    case misconfigured(String)
    /// The login works at an address of `mon_host`, but not at these, which the client then takes from the monmap.
    case stranded([EntityAddress])

    private typealias Deadline = ContinuousClock.Instant

    /// Takes up to eight seconds.
    init(on host: HostFacts) async {
        let deadline = Deadline.now + .seconds(8)
        async let imitation = Self.imitate(on: host, until: deadline)
        let reply = await blocking(atMost: .milliseconds(8200)) {
            let output = host.runCephStatus(within: deadline - .now)
            return (output: output, isLate: Deadline.now >= deadline)
        }
        let own = await imitation
        if reply?.output?.contains(#""quorum_names""#) == true {
            self = .accepted
        } else if own != .accepted {
            self = own
        } else if reply?.isLate ?? true {
            self = .untested("'ceph status' gave no reply within 8 s, although monctl's own client works")
        } else if reply?.output == nil {
            self = .untested("no 'ceph' command is installed; monctl's own client works")
        } else {
            self = .misconfigured(
                "'ceph status' fails, although monctl's own client works. Run it to see why, and look for client "
                    + "options in 'monctl config dump'")
        }
    }

    private static func imitate(on host: HostFacts, until deadline: Deadline) async -> ClientLogin {
        do {
            let configuration = try await host.readStrictly()
            let result = await run(configuration, until: deadline)
            let lacksKey = result != .accepted && configuration.missingKeyring != nil
            return lacksKey ? .untested("the key of \(configuration.name) was not found") : result
        } catch let error as RejectedByCeph {
            return .misconfigured("\(error)")
        } catch {
            // This user may not be the one who runs `ceph`, and a monitor's host need not have a client's key.
            return .untested("\(error)")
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
