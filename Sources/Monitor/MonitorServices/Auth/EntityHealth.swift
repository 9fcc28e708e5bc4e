import CephCluster
import CephCommon
import CephEncoding

/// The health checks that depend on every entity. They are needed for each tick and each change, and there may be tens of
/// thousands of entities, so only changed capabilities are parsed again.
struct EntityHealth {
    private var secrets: CephMap<AuthEntityName, EntityAuth> = [:]
    private var invalid: Set<AuthEntityName> = []
    /// `AUTH_BAD_CAPS`: capabilities that cannot be parsed.
    private(set) var badCaps = HealthCheckMap()
    /// The checks for keys of an insecure type.
    private(set) var weakKeys = HealthCheckMap()
    /// How many entities have had their capabilities parsed.
    private(set) var validations = 0

    mutating func update(to new: CephMap<AuthEntityName, EntityAuth>) {
        // With shared storage, the next comparison takes no time.
        defer { secrets = new }
        guard new != secrets else { return }
        var suspects = KeyServerData()
        suspects.secrets = unverified(in: new)
        validations += suspects.secrets.count
        let problems = CapsValidation.problems(of: suspects)
        invalid = Set(problems.map(\.entity))
        badCaps = HealthCheckMap()
        if !problems.isEmpty {
            badCaps.add(
                "AUTH_BAD_CAPS", .error, "\(problems.count) auth entities have invalid capabilities",
                count: Int64(problems.count), detail: problems.flatMap(\.details))
        }
        weakKeys = HealthCheckMap(weakKeysAmong: new)
    }

    /// The entities whose capabilities are not known to be valid.
    private func unverified(in new: CephMap<AuthEntityName, EntityAuth>) -> CephMap<
        AuthEntityName, EntityAuth
    > {
        let old = secrets.elements
        var index = 0
        // Both maps are sorted, so one walk over them is enough.
        return new.filter { name, auth in
            while index < old.count, AuthEntityName.precedes(old[index].key, name) { index += 1 }
            guard index < old.count, old[index].key == name else { return true }
            defer { index += 1 }
            return old[index].value.caps != auth.caps || invalid.contains(name)
        }
    }
}

extension HealthCheckMap {
    fileprivate init(weakKeysAmong secrets: CephMap<AuthEntityName, EntityAuth>) {
        self.init()
        var clients: [String] = []
        var services: [String] = []
        for (name, auth) in secrets where !auth.key.kind.isSecure {
            let line = "entity \(name) using insecure key type: \(auth.key.kind)"
            if name.type == .client { clients.append(line) } else { services.append(line) }
        }
        addInsecure("AUTH_INSECURE_CLIENT_KEY_TYPE", .warning, "auth client entities with", clients)
        addInsecure("AUTH_INSECURE_SERVICE_KEY_TYPE", .error, "auth service entities with", services)
    }

    mutating func addInsecure(_ code: String, _ severity: HealthStatus, _ things: String, _ detail: [String])
    {
        guard !detail.isEmpty else { return }
        add(
            code, severity, "\(detail.count) \(things) insecure key types", count: Int64(detail.count),
            detail: detail)
    }
}
