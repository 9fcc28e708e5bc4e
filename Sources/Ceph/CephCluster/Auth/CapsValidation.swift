import CephEncoding
import NIOCore

/// Validates capabilities before the monitor stores them (`AuthMonitor::valid_caps`).
public enum CapsValidation {
    /// Checks one capability's syntax.
    /// - Parameters:
    ///   - service: `mon`, `osd`, `mds` or `mgr`.
    ///   - release: the release whose grammar applies. Each release accepts all that earlier ones do.
    ///   - allServices: the option `mon_auth_validate_all_caps`; if false, only mon capabilities are checked.
    /// - Throws: ``CapSyntaxError`` with Ceph's error text.
    public static func validate(
        service: String, text: String, release: CephRelease, allServices: Bool = true
    ) throws(CapSyntaxError) {
        if service == "mon" {
            _ = try MonCap.parse(text)
            return
        }
        guard allServices else { return }
        switch service {
        case "mgr": try MgrCapSyntax.check(text, release: release)
        case "osd": _ = try OSDCap(text)
        case "mds": try MDSCapSyntax.check(text, release: release)
        default: throw CapSyntaxError("unknown cap type '\(service)'")
        }
    }

    /// Checks a command's argument list, in which services and capabilities alternate.
    public static func validate(
        _ list: [String], release: CephRelease, allServices: Bool = true
    ) throws(CapSyntaxError) {
        for start in stride(from: 0, to: list.count, by: 2) {
            guard start + 1 < list.count else { throw CapSyntaxError("cap '\(list[start])' has no value") }
            try validate(
                service: list[start], text: list[start + 1], release: release, allServices: allServices)
        }
    }

    /// The capability errors of each entity: the detail of the health check `AUTH_BAD_CAPS`.
    /// A capability that any release accepts is not an error.
    public static func problems(of keys: KeyServerData) -> [(entity: AuthEntityName, details: [String])] {
        // Thousands of daemons have the same capabilities.
        var valid: Set<CephMap<String, ByteBuffer>> = []
        return keys.secrets.compactMap { name, auth in
            guard !valid.contains(auth.caps) else { return nil }
            let details = auth.capTexts.compactMap { service, text -> String? in
                do throws(CapSyntaxError) {
                    try validate(service: service, text: text, release: .newest)
                    return nil
                } catch {
                    return "\(name) \(error)"
                }
            }
            if details.isEmpty { valid.insert(auth.caps) }
            return details.isEmpty ? nil : (name, details)
        }
    }
}
