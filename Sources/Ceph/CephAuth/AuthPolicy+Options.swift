import CephCluster
import CephEncoding

extension AuthPolicy {
    /// Creates the policy from a daemon's or client's options.
    package init(ownType: EntityType = .mon, options: MonitorOptions) {
        self.init(ownType: ownType)
        func methods(_ name: StringOption) -> [AuthMethod] {
            Self.methods(parsing: Self.methodsText(name, options)).methods
        }
        func modes(_ name: StringOption) -> [ConnectionMode] {
            Self.modes(parsing: options.string(name)).modes
        }
        clusterMethods = methods(.auth_cluster_required)
        serviceMethods = methods(.auth_service_required)
        clientMethods = methods(.auth_client_required)
        monClusterModes = modes(.ms_mon_cluster_mode)
        monServiceModes = modes(.ms_mon_service_mode)
        monClientModes = modes(.ms_mon_client_mode)
        clusterModes = modes(.ms_cluster_mode)
        serviceModes = modes(.ms_service_mode)
        clientModes = modes(.ms_client_mode)
        clusterRequirements = CephXRequirements(
            options, .cephx_cluster_require_signatures, .cephx_cluster_require_version)
        serviceRequirements = CephXRequirements(
            options, .cephx_service_require_signatures, .cephx_service_require_version)
        emergencyCiphers =
            [CryptoKey.Kind](names: options.string(.mon_auth_emergency_allowed_ciphers)) ?? []
        signsMessages = options.bool(.cephx_sign_messages)
        verifiesDataChecksums = options.bool(.ms_crc_data)
        verifiesHeaderChecksums = options.bool(.ms_crc_header)
        monTicketLifetime = options.float(.auth_mon_ticket_ttl)
        serviceTicketLifetime = options.float(.auth_service_ticket_ttl)
        allowsInsecureReclaim = options.bool(.auth_allow_insecure_global_id_reclaim)
        exposesInsecureReclaim = options.bool(.auth_expose_insecure_global_id_reclaim)
    }

    /// The text of a method list. A non-empty `auth_supported` overrides all three lists. 20.2 has removed that option,
    /// so a leftover in ceph.conf must not disable authentication there.
    private static func methodsText(_ name: StringOption, _ options: MonitorOptions) -> String {
        let isKnown = options.table.option(named: "auth_supported") != nil
        let all = isKnown ? options.string(.auth_supported) : ""
        return all.isEmpty ? options.string(name) : all
    }

    /// Returns the warnings to log for unknown methods and modes in the authentication options.
    package static func warnings(of options: MonitorOptions) -> [String] {
        let methods = [StringOption.auth_cluster_required, .auth_service_required, .auth_client_required]
            .flatMap { Self.methods(parsing: methodsText($0, options)).unknown }
        let modes = [
            StringOption.ms_mon_cluster_mode, .ms_mon_service_mode, .ms_mon_client_mode, .ms_cluster_mode,
            .ms_service_mode,
            .ms_client_mode,
        ].flatMap { Self.modes(parsing: options.string($0)).unknown }
        let name = StringOption.mon_auth_emergency_allowed_ciphers
        let isReadable = [CryptoKey.Kind](names: options.string(name)) != nil
        let ciphers = isReadable ? [] : ["WARNING: \(name) names an unknown cipher, and is ignored"]
        return ciphers + methods.map { "WARNING: unknown auth protocol defined: \($0)" }
            + modes.map { "WARNING: unknown connection mode \($0)" }
    }
}

extension CephXRequirements {
    /// Combines the options for one kind of peer with the general ones; the stricter setting wins.
    fileprivate init(_ options: MonitorOptions, _ signatures: BoolOption, _ version: IntOption) {
        self.init(
            signatures: options.bool(.cephx_require_signatures)
                || options.bool(signatures),
            version: max(
                options.int(.cephx_require_version), options.int(version)))
    }
}
