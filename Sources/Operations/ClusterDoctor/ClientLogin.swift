import CephCluster
import CephEncoding
import Messenger
import NIOCore

/// Whether `ceph status` works on this host. Only that command can prove it. An imitation of its steps explains a failure.
enum ClientLogin: Equatable, Sendable {
    case accepted
    /// No `ceph` command is installed, and the imitation works.
    case imitated
    /// The monitors refuse to authenticate the client.
    case refused
    /// The client authenticates, but lacks the capability for `status`.
    case denied
    /// No monitor in `mon_host` replies.
    case unanswered
    /// The command fails in this way, which shows no side to be at fault.
    case failed(String)
    /// No `ceph` command is installed, and the imitation lacks its configuration or key, for this reason.
    case untested(String)
    /// The configuration or the keyring is of no use to Ceph's client, for this reason.
    case misconfigured(String)
    /// The login works at an address of `mon_host`, but not at these, which the client then takes from the monmap.
    case stranded([EntityAddress])

    private typealias Deadline = ContinuousClock.Instant

    var works: Bool { self == .accepted || self == .imitated }
    var hasFailed: Bool { !works && untestedReason == nil }
    var untestedReason: String? { if case .untested(let reason) = self { reason } else { nil } }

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
        } else if let reply, reply.output == nil {
            self = own
        } else if let reason = own.untestedReason {
            self = .misconfigured("'ceph status' fails: \(reason)")
        } else if own.hasFailed {
            self = own
        } else if reply?.isLate ?? true {
            self = .failed("'ceph status' gave no reply within 8 s, although monctl's own client works")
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
            let lacksKey = result == .refused && configuration.missingKeyring != nil
            return lacksKey ? .untested("the key of \(configuration.name) was not found") : result
        } catch let error as RejectedByCeph {
            return .misconfigured("\(error)")
        } catch {
            return .untested("\(error)")
        }
    }

    /// Ceph's client fetches the monmap in one session, and opens a second one for its work. It uses only a monitor's first address.
    private static func run(_ configuration: MonClientConfiguration, until deadline: Deadline) async
        -> ClientLogin
    {
        let listed = configuration.monitors.compactMap(\.addresses.first)
        let first = await SessionHunt(listed, configuration, until: deadline) { client in
            try await client.connect()
            return client.monMap?.monitors.compactMap(\.value.publicAddresses.addresses.first) ?? []
        }
        guard let members = first.value else { return first.isRefused ? .refused : .unanswered }
        let second = await SessionHunt(members, configuration, until: deadline) { client in
            try await client.command(#"{"prefix":"status","format":"json"}"#)
        }
        guard let reply = second.value else { return second.isRefused ? .refused : .stranded(members) }
        return switch reply.code {
        case 0: .imitated
        case -13: .denied  // EACCES
        default: .failed("\(configuration.name) logs in, but 'status' fails: \(reply.status)")
        }
    }
}
