import CephCluster
import CephEncoding
import NIOCore

/// The monitor side of an exchange with one client, for any authentication method (`AuthServiceHandler`).
package enum AuthServerSession: Hashable, Sendable {
    /// No authentication: the client's claimed name is accepted.
    case none(name: AuthEntityName, globalID: UInt64)
    case cephx(CephXServerSession)

    /// The first step of a session.
    package enum Beginning: Sendable {
        /// The first reply.
        case challenge(ByteBuffer)
        /// The method needs no further steps.
        case authenticated(AuthResult)
    }

    /// - Parameter isNewGlobalID: whether the monitor has just assigned the id, rather than the client claiming it.
    /// - Throws: ``AuthError/notSupported`` for a method that is not known.
    package static func begin(
        _ method: AuthMethod, name: AuthEntityName, globalID: UInt64, isNewGlobalID: Bool,
        using random: inout some RandomNumberGenerator
    ) throws(AuthError) -> (session: AuthServerSession, Beginning) {
        switch method {
        case .none:
            let session = AuthServerSession.none(name: name, globalID: globalID)
            let result = AuthResult(
                entityName: name, globalID: globalID, allowAll: true, serverSession: session)
            return (session, .authenticated(result))
        case .cephx:
            let session = CephXServerSession(
                name: name, globalID: globalID, isNewGlobalID: isNewGlobalID, using: &random)
            return (.cephx(session), .challenge(session.challenge))
        default: throw AuthError(AuthError.notSupported, "auth method \(method.rawValue) is not supported")
        }
    }

    package var globalID: UInt64 {
        switch self {
        case .none(_, let globalID): globalID
        case .cephx(let session): session.globalID
        }
    }

    package var globalIDStatus: GlobalIDStatus {
        switch self {
        case .none: .none
        case .cephx(let session): session.globalIDStatus
        }
    }

    /// Handles one request: an `AUTH_REQUEST_MORE`, or the payload of an `MAuth` message.
    /// - Parameter secretLength: the length of the connection secret in bytes; nil for an `MAuth` message.
    package mutating func handle(
        _ request: ByteBuffer, secretLength: Int?, keys: KeyServer, policy: AuthPolicy, now: UTime,
        using random: inout some RandomNumberGenerator
    ) throws(AuthError) -> CephXServerSession.Answer {
        switch self {
        case .none: return .reply(ByteBuffer())
        case .cephx(var session):
            defer { self = .cephx(session) }
            return try session.handle(
                request, secretLength: secretLength, keys: keys, policy: policy, now: now, using: &random)
        }
    }
}

/// The name, global id and methods that a client sends to a monitor in its first request.
package struct AuthIntroduction: Hashable, Sendable {
    /// The methods that the client offers in its first `MAuth` message. msgr2 negotiates them in frames.
    package var methods: [AuthMethod]
    package var name: AuthEntityName
    /// The client's global id; 0 if it has none yet.
    package var globalID: UInt64

    package init(methods: [AuthMethod] = [], name: AuthEntityName, globalID: UInt64 = 0) {
        self.methods = methods
        self.name = name
        self.globalID = globalID
    }
}

extension AuthIntroduction {
    /// The payload of msgr2's `AUTH_REQUEST`: auth mode u8, name, global id u64.
    package init(request: ByteBuffer) throws(AuthError) {
        var decoder = CephDecoder(request)
        do throws(AuthError) {
            let mode = try decoder.read("auth mode", as: UInt8.self)
            guard AuthMode.monitors.contains(mode) else { throw .denied("invalid mode \(mode)") }
            methods = []
            name = try decoder.read("entity_name")
            globalID = try decoder.read("global_id")
        } catch {
            throw .denied("failed to decode: \(error)")
        }
    }

    package var request: ByteBuffer {
        var encoder = CephEncoder()
        encoder.integer(AuthMode.monitor)
        encoder.encode(name)
        encoder.integer(globalID)
        return encoder.buffer
    }

    /// The payload of a v1 client's first `MAuth`, whose protocol is 0: version u8, methods u32 each, name, global
    /// id u64.
    package init(message: ByteBuffer) throws(AuthError) {
        var decoder = CephDecoder(message)
        _ = try decoder.read("struct_v", as: UInt8.self)
        methods = try decoder.read("supported", as: [UInt32].self).map(AuthMethod.init(rawValue:))
        name = try decoder.read("entity_name")
        globalID = try decoder.read("global_id")
    }

    package var message: ByteBuffer {
        var encoder = CephEncoder()
        encoder.integer(UInt8(1))
        encoder.encode(methods.map(\.rawValue))
        encoder.encode(name)
        encoder.integer(globalID)
        return encoder.buffer
    }
}
