import CephCluster
import CephCommands
import CephCommon
import CephEncoding
import CephPlacement
import ConsensusTypes

/// Resolves erasure code profiles to their codes.
final class ErasureCodes: OSDMapComponent {
    unowned let service: OSDMapService

    /// The plug-ins that Ceph would have loaded by now. Its replies mention the first use of any other.
    private var loadedPlugins = ErasureCode.preloadedPlugins

    init(service: OSDMapService) { self.service = service }

    /// The erasure code of a profile.
    func erasureCode(_ profile: String) throws -> ErasureCode {
        let fields = next.erasureCodeProfiles[profile] ?? [:]
        guard fields.contains("plugin") else {
            throw CommandError(
                .invalid,
                "cannot determine the erasure code plugin because there is no 'plugin' entry in the"
                    + " erasure_code_profile \(fields.inBraces)")
        }
        return try code(of: fields)
    }

    func code(of profile: CephMap<String, String>) throws -> ErasureCode {
        do {
            let code = try ErasureCode(
                profile: profile, directory: settings.pluginDirectory, release: context.release)
            // OSDs can be newer than the monitors' release, and the plug-ins of 20.2 load fewer profiles.
            if context.release < .tentacle, hasTentacleOSDs {
                _ = try ErasureCode(profile: profile, release: .tentacle)
            }
            return code
        } catch {
            throw CommandError(erasureCode: error)
        }
    }

    private var hasTentacleOSDs: Bool {
        next.osdXInfos.contains { CephFeatures(rawValue: $0.features).readableRelease >= .tentacle }
    }

    /// The profile's `stripe_unit` in bytes; nil if it has none.
    func stripeUnit(in profile: CephMap<String, String>) throws -> Int64? {
        guard let text = profile["stripe_unit"] else { return nil }
        do {
            return try CephNumberText.bytes(CephNumberText.withShortUnit(text, at: context.release))
        } catch {
            throw CommandError(.invalid, "could not parse stripe_unit '\(text)': \(error)")
        }
    }

    /// Since 21, an option of 0 leaves the choice to the monitor.
    private func defaultStripeUnit(of code: ErasureCode) -> Int64 {
        let unit: Int64 = context.options.int(.osd_pool_erasure_code_stripe_unit)
        guard unit == 0, context.release >= .umbrella else { return unit }
        return code.allowsOptimizations && ECOptimizations(service: service).areDefault ? 16384 : 4096
    }

    /// - Throws: if the width is 0 or does not fit in the pool's field. OSDs could not use such a pool.
    func stripeWidth(of code: ErasureCode) throws -> UInt32 {
        let unit = try stripeUnit(in: code.profile) ?? defaultStripeUnit(of: code)
        func width(ofChunks size: Int) throws -> UInt32 {
            let (product, overflows) = size.multipliedReportingOverflow(by: code.dataChunks)
            guard !overflows, product > 0, let width = UInt32(exactly: product) else {
                throw CommandError(
                    .invalid,
                    "stripe unit \(unit) is out of range: a stripe must have more than 0 bytes and less than 4 GiB;"
                        + " change stripe_unit in the profile, or osd_pool_erasure_code_stripe_unit")
            }
            return width
        }
        let stripe = try width(ofChunks: Int(clamping: unit))
        return try width(ofChunks: code.chunkSize(stripeWidth: Int(stripe)))
    }

    /// The default erasure code profile (`get_erasure_code_profile_default`).
    var defaultProfile: CephMap<String, String> {
        get throws(CommandError) {
            let option = "osd_pool_default_erasure_code_profile"
            return CephMap(inAnyOrder: Array(try FieldText.fields(in: settings.defaultProfile, of: option)))
        }
    }

    func addProfile(_ name: String, _ profile: CephMap<String, String>) {
        environment.log(20, .mon, "erasure code profile set \(name)=\(profile.inBraces)")
        draft.setProfile(name, profile)
    }

    /// Records the use of a plug-in.
    /// - Returns: whether Ceph would load the plug-in now.
    func noteUse(ofPlugin plugin: String) -> Bool { loadedPlugins.insert(plugin).inserted }
}
