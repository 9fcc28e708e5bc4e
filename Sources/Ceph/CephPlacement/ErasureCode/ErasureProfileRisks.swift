import CephCommon
import CephEncoding

/// What Ceph 21 holds against an erasure code profile that its plug-ins still load.
package struct ErasureProfileRisks {
    private static let deprecatedPlugins: Set<String> = [
        "clay", "shec", "shec_generic", "shec_sse3", "shec_sse4", "shec_neon", "jerasure_generic",
        "jerasure_sse3", "jerasure_sse4", "jerasure_neon",
    ]

    private let profile: CephMap<String, String>

    package init(_ profile: CephMap<String, String>) { self.profile = profile }

    /// The `w` of a Blaum-Roth code.
    private var word: Int32? {
        profile["technique"] == "blaum_roth" ? profile["w"].flatMap { Int32($0) } : nil
    }

    package var isWordOutOfRange: Bool { word.map { !(3..<256).contains($0) } ?? false }

    /// `w + 1` if it is not prime. The code then cannot recover every loss of two chunks.
    package var compositeSuccessor: Int? {
        word.map { Int($0) + 1 }.flatMap { ErasureCode.isPrime($0) ? nil : $0 }
    }

    /// The part of the profile that a later release will drop.
    var deprecated: String? {
        guard let plugin = profile["plugin"] else { return nil }
        if Self.deprecatedPlugins.contains(plugin) { return "plugin '\(plugin)'" }
        guard plugin == "jerasure", let technique = profile["technique"], technique != "reed_sol_van" else {
            return nil
        }
        return "jerasure technique '\(technique)'"
    }
}

extension OSDMap {
    /// The health checks of the profiles, whether or not a pool uses them.
    package func addProfileChecks(to checks: inout HealthCheckMap) {
        var (weak, deprecated): ([String], [String]) = ([], [])
        for (name, profile) in erasureCodeProfiles {
            let risks = ErasureProfileRisks(profile)
            if risks.isWordOutOfRange {
                weak.append("The value of w must be greater than 2 and less than 256")
            }
            if let number = risks.compositeSuccessor {
                weak.append(
                    "w+1=\(number) for the EC profile \(name) is not prime and could lead to data corruption")
            }
            if let part = risks.deprecated {
                deprecated.append("EC profile '\(name)' uses deprecated \(part)")
            }
        }
        func add(_ code: String, _ text: String, _ detail: [String]) {
            guard !detail.isEmpty else { return }
            checks.add(
                code, .warning, "1 or more EC profiles \(text)", count: Int64(detail.count), detail: detail)
        }
        add(
            "BLAUM_ROTH_W_IS_NOT_PRIME",
            "have a w value such that w+1 is not prime. This can result in data corruption", weak)
        add(
            "DEPRECATED_EC_PLUGIN",
            "are using a plugin and/or technique that are deprecated in the Umbrella release. This will be unsupported in the V release. "
                + "Migrate objects to a new pool that uses a supported plugin and technique. ", deprecated)
    }
}
