import CephCluster
import CephEncoding

/// Which methods and modes a program allows for each peer type (src/auth/AuthRegistry.cc), and which newer cephx
/// features it requires (src/common/options.cc of 16.2).
package struct AuthPolicy: Hashable, Sendable {
    /// This program's entity type, which determines the options that apply to each peer.
    package var ownType: EntityType

    /// `auth_cluster_required`, `auth_service_required`, `auth_client_required`, in order of preference.
    package var clusterMethods: [AuthMethod] = [.cephx]
    package var serviceMethods: [AuthMethod] = [.cephx]
    package var clientMethods: [AuthMethod] = [.cephx, .none]

    /// `ms_mon_cluster_mode` and the related mode options, in order of preference.
    package var monClusterModes: [ConnectionMode] = [.secure, .crc]
    package var monServiceModes: [ConnectionMode] = [.secure, .crc]
    package var monClientModes: [ConnectionMode] = [.secure, .crc]
    package var clusterModes: [ConnectionMode] = [.crc, .secure]
    package var serviceModes: [ConnectionMode] = [.crc, .secure]
    package var clientModes: [ConnectionMode] = [.crc, .secure]

    /// `mon_auth_emergency_allowed_ciphers`: the key types that this monitor accepts from clients, overriding the
    /// monmap; empty to follow the monmap.
    package var emergencyCiphers: [CryptoKey.Kind] = []

    /// The cephx requirements for msgr v1 peers.
    package var clusterRequirements = CephXRequirements()
    package var serviceRequirements = CephXRequirements()
    /// `cephx_sign_messages`: whether messages of msgr v1 are signed, and signatures verified.
    package var signsMessages = true
    /// `ms_crc_data`: whether the checksums of msgr v2 segments and of msgr v1 data are verified. Checksums are always
    /// sent, so that peers with either setting accept them.
    package var verifiesDataChecksums = true
    /// `ms_crc_header`: whether the other checksums of a msgr v1 message are verified.
    package var verifiesHeaderChecksums = true

    /// `auth_mon_ticket_ttl`, in seconds: the lifetime of a client's ticket for the monitors.
    package var monTicketLifetime: Double = 72 * 3600
    /// `auth_service_ticket_ttl`, in seconds.
    package var serviceTicketLifetime: Double = 3600
    /// `auth_allow_insecure_global_id_reclaim`: whether old clients may reclaim their global id without presenting its
    /// ticket.
    package var allowsInsecureReclaim = true
    /// `auth_expose_insecure_global_id_reclaim`: whether clients that might reclaim insecurely are forced to reconnect,
    /// which exposes them. See ``GlobalIDStatus/mustReconnect(under:)``.
    package var exposesInsecureReclaim = true

    /// Creates a policy with the defaults of Ceph 16.2.
    package init(ownType: EntityType = .mon) { self.ownType = ownType }

    /// The methods that a peer of this type may use, in order of preference.
    package func methods(for peer: EntityType) -> [AuthMethod] {
        switch ownType {
        case .client: clientMethods
        case .mon, .mgr: [.mon, .mgr].contains(peer) ? clusterMethods : serviceMethods
        default: Self.isDaemon(peer) ? clusterMethods : serviceMethods
        }
    }

    /// The connection modes for a peer of this type, in order of preference. Method none allows only crc.
    package func modes(for peer: EntityType, method: AuthMethod) -> [ConnectionMode] {
        let modes = modes(for: peer)
        return method == .none ? modes.filter { $0 == .crc } : modes
    }

    private func modes(for peer: EntityType) -> [ConnectionMode] {
        let isMonitorLike = peer == .mon || peer == .mgr
        switch ownType {
        case .client: return isMonitorLike ? monClientModes : clientModes
        case .mon, .mgr: return isMonitorLike ? monClusterModes : monServiceModes
        default:
            if isMonitorLike { return monClusterModes }
            return Self.isDaemon(peer) ? clusterModes : serviceModes
        }
    }

    /// The methods that an entity may use for a monitor session, chosen by its name rather than by its connection
    /// (src/mon/Monitor.cc).
    package func sessionMethods(for name: AuthEntityName) -> [AuthMethod] {
        Self.isDaemon(name.type) ? clusterMethods : serviceMethods
    }

    /// The methods allowed for a peer that presents an authorizer (`AuthRegistry::get_handler`).
    package func authorizerMethods(for peer: EntityType) -> [AuthMethod] {
        Self.isDaemon(peer) ? clusterMethods : serviceMethods
    }

    static func isDaemon(_ type: EntityType) -> Bool { [.mon, .mgr, .osd, .mds].contains(type) }
}

/// The requirements for peers that use cephx over msgr v1.
package struct CephXRequirements: Hashable, Sendable {
    /// `cephx_require_signatures` or its cluster or service variant.
    package var signatures: Bool
    /// `cephx_require_version` or its cluster or service variant: 2 means challenged authorizers and the newer
    /// signatures.
    package var version: Int

    package init(signatures: Bool = false, version: Int = 2) {
        self.signatures = signatures
        self.version = version
    }

    /// The feature bits that these requirements demand.
    package var features: CephFeatures {
        var features: CephFeatures = signatures ? .msgAuth : []
        if version >= 2 { features.insert(.cephxV2) }
        return features
    }
}

extension AuthPolicy {
    /// The features that a v1 peer needs for its authorizer (src/msg/async/ProtocolV1.cc).
    package func requiredFeatures(for peer: EntityType, method: AuthMethod) -> CephFeatures {
        guard method == .cephx else { return [] }
        return [.osd, .mds, .mgr].contains(peer) ? clusterRequirements.features : serviceRequirements.features
    }

    /// Returns the most preferred of the methods that a v1 client offers in its first `MAuth`, or nil if none
    /// is allowed (src/mon/AuthMonitor.cc).
    /// - Parameter features: the features of the connection.
    package func pickMethod(for name: AuthEntityName, offered: [AuthMethod], features: CephFeatures)
        -> AuthMethod?
    {
        let required = Self.isDaemon(name.type) ? clusterRequirements : serviceRequirements
        // For a peer that cannot sign, only the signature requirement is checked.
        let lacksFeatures =
            features.contains(.msgAuth)
            ? required.version >= 2 && !features.contains(.cephxV2) : required.signatures
        let allowed = sessionMethods(for: name)
        return offered.sorted { $0.rawValue > $1.rawValue }.first {
            allowed.contains($0) && !($0 == .cephx && lacksFeatures)
        }
    }
}

extension AuthPolicy {
    /// Parses an option value such as `cephx, none`. Unknown words are skipped; an empty list means cephx.
    /// - Returns: the methods, and the unknown words for a warning.
    package static func methods(parsing text: String) -> (methods: [AuthMethod], unknown: [String]) {
        let (methods, unknown) = parse(text, [AuthMethod.cephx, .none], \.name)
        return (methods.isEmpty ? [.cephx] : methods, unknown)
    }

    /// Parses an option value such as `secure crc`. Unknown words are skipped.
    package static func modes(parsing text: String) -> (modes: [ConnectionMode], unknown: [String]) {
        let (modes, unknown) = parse(text, [ConnectionMode.crc, .secure], \.name)
        return (modes, unknown)
    }

    private static func parse<T>(_ text: String, _ known: [T], _ name: (T) -> String?) -> ([T], [String]) {
        var (found, unknown): ([T], [String]) = ([], [])
        for word in text.split(whereSeparator: { ";,= \t".contains($0) }) {
            if let value = known.first(where: { name($0) == String(word) }) {
                found.append(value)
            } else {
                unknown.append(String(word))
            }
        }
        return (found, unknown)
    }
}
