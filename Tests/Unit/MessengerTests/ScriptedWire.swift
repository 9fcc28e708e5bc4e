import CephAuth
import CephCluster
import CephEncoding
import NIOCore

@testable import Messenger

/// One side of a protocol, for tests that play the other side record by record.
enum ScriptedWire {
    static let name = AuthEntityName(.client, "scripted")

    /// An auth client without cryptography. Each payload that it sends lists all that its session has received.
    struct Client: AuthClient, AuthClientSession, AuthV1ClientSession {
        var method = AuthMethod.cephx
        var history = "begin"
        var result = AuthResult(entityName: ScriptedWire.name)

        func makeSession(peer: EntityType, peerAddresses: EntityAddressVector) -> any AuthClientSession {
            self
        }

        func makeV1Session(peer: EntityType, peerAddresses: EntityAddressVector) -> any AuthV1ClientSession {
            self
        }

        func begin() -> AuthOpening {
            AuthOpening(method: method, preferredModes: [.crc], payload: ByteBuffer(string: history))
        }

        mutating func handleBadMethod(
            _ method: AuthMethod, result: Int32, allowedMethods: [AuthMethod], allowedModes: [ConnectionMode]
        ) -> AuthOpening {
            history += " \(result)"
            return begin()
        }

        mutating func handleMore(_ payload: ByteBuffer) -> ByteBuffer {
            history += " " + String(buffer: payload)
            return ByteBuffer(string: history)
        }

        func handleDone(globalID: UInt64, mode: ConnectionMode, payload: ByteBuffer) -> AuthResult { result }

        func authorizer() -> (method: AuthMethod, payload: ByteBuffer) {
            (method, ByteBuffer(string: history))
        }

        mutating func handleChallenge(_ payload: ByteBuffer) -> ByteBuffer { handleMore(payload) }

        mutating func handleReply(_ payload: ByteBuffer) -> AuthResult {
            result.capabilities = handleMore(payload)
            return result
        }
    }

    /// An auth server that only lists its methods and modes. The test gives the replies to the protocol.
    struct Server: AuthServer {
        func authenticate(_ request: AuthServerRequest, reply: @escaping @Sendable (AuthServerReply) -> Void)
        {
            reply(.refused(errno: 13, reason: "the test replies"))
        }

        func connectionClosed(_ id: UInt64) {}
        func allowedMethods(for peer: EntityType) -> [AuthMethod] { [.cephx, .none] }

        func allowedModes(for peer: EntityType, method: AuthMethod) -> [ConnectionMode] {
            method == .cephx ? [.secure, .crc] : [.crc]
        }
    }

    /// The settings of a monitor that has accepted a socket.
    static var accepting: WireConfiguration {
        WireConfiguration(
            role: .server, connectionID: 1, ownType: .mon, ownNumber: 0, ownAddresses: TestAddress.both(3300),
            ownNonce: 0, peerAddress: TestAddress.v2(40000), policies: .monitor, authPolicy: AuthPolicy(),
            authServer: Server(), clusterProtocol: 13, maximumMessageSize: 1 << 20)
    }

    /// The settings of a client that has connected to `address`.
    static func connecting(
        to address: EntityAddress, type: EntityType = .mon, _ client: Client = Client()
    ) -> WireConfiguration {
        WireConfiguration(
            role: .client(peer: type), connectionID: 2, ownType: .client, ownNumber: 5,
            ownAddresses: EntityAddressVector(), ownNonce: 77, peerAddress: address, policies: .client,
            authPolicy: AuthPolicy(ownType: .client), authClient: client, clusterProtocol: 13,
            maximumMessageSize: 1 << 20)
    }

    /// Passes bytes to a protocol.
    /// - Returns: the events that follow.
    @discardableResult
    static func feed(_ wire: inout some WireProtocol, _ bytes: ByteBuffer = ByteBuffer()) throws(WireError)
        -> [WireEvent]
    {
        wire.receive(bytes)
        var events: [WireEvent] = []
        while let event = try wire.next() { events.append(event) }
        return events
    }

    /// The names of the events' cases.
    static func names(_ events: [WireEvent]) -> [String] {
        events.map { Mirror(reflecting: $0).children.first?.label ?? "\($0)" }
    }

    static func authRequests(_ events: [WireEvent]) -> [AuthServerRequest] {
        events.compactMap { if case .authenticate(let request) = $0 { request } else { nil } }
    }

    static func sessionReplies(_ events: [WireEvent]) -> [SessionReply] {
        events.compactMap { if case .sessionAnswered(let reply) = $0 { reply } else { nil } }
    }

    /// The description of the error that `body` throws; nil if it throws none.
    static func failure(_ body: () throws -> Void) -> String? {
        do {
            try body()
            return nil
        } catch {
            return "\(error)"
        }
    }
}
