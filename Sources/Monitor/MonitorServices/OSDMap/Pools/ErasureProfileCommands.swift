import CephCommands
import CephCommon
import CephEncoding
import CephPlacement
import NIOCore

/// Commands for erasure code profiles.
struct ErasureProfileCommands: OSDMapCommands {
    let service: OSDMapService

    static let commands: [Command<OSDMapService>] = [
        write("osd erasure-code-profile set") { try $0.setProfile($1) },
        read("osd erasure-code-profile get") { try $0.getProfile($1) },
        write("osd erasure-code-profile rm") { try $0.removeProfile($1) },
        read("osd erasure-code-profile ls") { handler, call in
            let names = handler.committed.erasureCodeProfiles.keys
            return call.withNewline(
                call.reply(plain: names.map { $0 + "\n" }.joined()) {
                    $0.strings("erasure-code-profiles", each: "profile", names)
                })
        },
    ]

    private func getProfile(_ call: CommandCall) throws -> CommandReply {
        let name = try call.arguments.required("name")
        guard let profile = committed.erasureCodeProfiles[name] else {
            throw CommandError(.noEntry, "unknown erasure code profile '\(name)'")
        }
        return call.withNewline(
            call.reply(plain: profile.map { "\($0.key)=\($0.value)\n" }.joined()) { formatter in
                formatter.object("profile") { for (key, value) in profile { $0.string(key, value) } }
            })
    }

    private func setProfile(_ call: CommandCall) throws -> RequestOutcome {
        let name = try call.arguments.required("name")
        let isForced = try call.arguments.bool("force")
        let wanted = try parseProfile(try call.arguments.strings("profile"))
        if let domain = wanted["crush-failure-domain"], next.crush.type(named: domain) == nil {
            throw CommandError(
                .invalid,
                "erasure-code-profile \(wanted.inBraces) contains an invalid failure-domain \"\(domain)\"")
        }
        guard let plugin = wanted["plugin"] else {
            throw CommandError(
                .invalid, "erasure-code-profile \(wanted.inBraces) must contain a plugin entry")
        }
        if call.release >= .umbrella {
            try checkWord(of: wanted, isForced: isForced, isSure: try call.isSure())
        }
        let profile = try normalized(wanted, isForced: isForced)
        // Ceph mentions that it loads a plug-in, once for each.
        let status = service.erasureCodes.noteUse(ofPlugin: plugin) ? "load: \(plugin) " : ""
        if let existing = next.erasureCodeProfiles[name] {
            let existing = try normalized(existing, isForced: isForced)
            if existing == profile { return .reply(status) }
            guard isForced else {
                throw CommandError(
                    .operationNotPermitted,
                    "\(status)will not override erasure code profile \(name) because the existing profile"
                        + " \(existing.inBraces) is different from the proposed profile \(profile.inBraces)")
            }
            try checkOverriding(name, existing, by: profile, call)
        }
        service.erasureCodes.addProfile(name, profile)
        return .propose(status)
    }

    private func checkWord(of profile: CephMap<String, String>, isForced: Bool, isSure: Bool) throws {
        let (risks, start) = (ErasureProfileRisks(profile), "erasure-code-profile: \(profile.inBraces)")
        guard !risks.isWordOutOfRange else {
            throw CommandError(.invalid, "\(start) The value of w must be greater than 2 and less than 256.")
        }
        guard risks.compositeSuccessor != nil, !(isForced && isSure) else { return }
        guard isForced || isSure else {
            throw CommandError(.invalid, "\(start) must use a w value such that w+1 is prime.")
        }
        throw CommandError(
            .operationNotPermitted,
            "Creating a blaum-roth erasure code profile with a w+1 value that is not prime is dangerous, as it can cause data corruption."
                + " You need to use both --yes-i-really-mean-it and --force flags.")
    }

    /// Checks that a profile may be overridden. Pools refer to a profile by name, so different chunk counts would make
    /// their data unreadable. Since 18 this needs confirmation; 16.2 has no such flag, so changes that would harm a
    /// pool are refused.
    private func checkOverriding(
        _ name: String, _ existing: CephMap<String, String>, by profile: CephMap<String, String>,
        _ call: CommandCall
    ) throws {
        guard call.release < .reef else {
            guard try call.isSure() else {
                throw CommandError(
                    .operationNotPermitted,
                    "overriding erasure code profile can be DANGEROUS; add --yes-i-really-mean-it to do it anyway"
                )
            }
            return
        }
        func coding(_ profile: CephMap<String, String>) -> CephMap<String, String> {
            profile.filter { !$0.key.hasPrefix("crush-") }
        }
        guard coding(existing) != coding(profile) else { return }
        let pools = usersOfProfile(name)
        guard pools.isEmpty else {
            throw CommandError(
                .busy,
                "\(pools.map(next.poolName).joined(separator: ", ")) would become unreadable with a different erasure code;"
                    + " create a new profile for new pools")
        }
    }

    private func usersOfProfile(_ name: String) -> [Int64] {
        next.pools.filter { $0.value.isErasure && $0.value.erasureCodeProfile == name }.keys
    }

    /// Parses words such as `k=2 m=1`, on top of the default profile unless another plug-in is named.
    private func parseProfile(_ words: [String]) throws -> CephMap<String, String> {
        var profile = try service.erasureCodes.defaultProfile
        let plugin = profile["plugin"]
        var given: CephMap<String, String> = [:]
        for word in words {
            let parts = word.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
            let key = String(parts[0])
            if parts.count > 1, key.hasPrefix("ruleset-") {
                throw CommandError(
                    .invalid,
                    "property '\(key)' is no longer supported; try 'crush-\(key.dropFirst(8))' instead")
            }
            given[key] = parts.count > 1 ? String(parts[1]) : ""
            profile[key] = given[key]
        }
        if let wanted = given["plugin"], wanted != plugin { return given }
        return profile
    }

    /// The profile with the defaults of its plug-in (`normalize_profile`).
    private func normalized(
        _ profile: CephMap<String, String>, isForced: Bool
    ) throws -> CephMap<String, String> {
        let code = try service.erasureCodes.code(of: profile)
        guard let unit = try service.erasureCodes.stripeUnit(in: profile) else { return code.profile }
        // ceph-mon computes the stripe in 32 bits, and refuses one that does not fit.
        if unit > 0 { _ = try service.erasureCodes.stripeWidth(of: code) }
        let stripe = Int(clamping: unit).multipliedReportingOverflow(by: code.dataChunks).partialValue
        let chunk = code.chunkSize(stripeWidth: stripe)
        guard Int64(chunk) == unit else {
            throw CommandError(
                .invalid,
                "stripe_unit \(unit) does not match ec profile alignment. Would be padded to \(chunk)")
        }
        guard unit % 4096 == 0 || isForced else {
            throw CommandError(
                .invalid,
                "stripe_unit should be a multiple of 4096 bytes for best performance."
                    + "use --force to override this check")
        }
        return code.profile
    }

    private func removeProfile(_ call: CommandCall) throws -> RequestOutcome {
        let name = try call.arguments.required("name")
        let present = usersOfProfile(name)
        guard present.isEmpty else {
            throw CommandError(
                .busy,
                present.map { next.poolName($0) + " " }.joined()
                    + "pool(s) are using the erasure code profile '\(name)'")
        }
        guard next.erasureCodeProfiles.contains(name) else {
            return .reply("erasure-code-profile \(name) does not exist")
        }
        draft.removeProfile(name)
        return .propose("")
    }
}

extension CommandCall {
    /// Some replies end their JSON with a line break.
    func withNewline(_ reply: CommandReply) -> CommandReply {
        guard style != nil else { return reply }
        var reply = reply
        reply.output.writeString("\n")
        return reply
    }
}
