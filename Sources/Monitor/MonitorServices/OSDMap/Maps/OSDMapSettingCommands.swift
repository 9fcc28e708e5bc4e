import CephCluster
import CephCommands
import CephCommon
import CephEncoding
import CephPlacement
import ConsensusTypes

/// Commands that set cluster-wide ratios, limits and required releases.
struct OSDMapSettingCommands: OSDMapCommands {
    let service: OSDMapService

    static let commands: [Command<OSDMapService>] = [
        write("osd setmaxosd") { try $0.setMaxOSD($1) },
        ratioCommand("osd set-full-ratio", .full),
        ratioCommand("osd set-backfillfull-ratio", .backfillFull),
        ratioCommand("osd set-nearfull-ratio", .nearFull),
        write("osd set-require-min-compat-client") { try $0.requireClients($1) },
        write("osd require-osd-release") { try $0.requireOSDs($1) },
        write("osd set-allow-crimson") { try $0.allowCrimson($1) },
        write("osd force_healthy_stretch_mode") { handler, call in
            guard try call.isSure() else {
                throw CommandError(
                    .operationNotPermitted,
                    "This command will require peering across multiple CRUSH buckets (probably two data"
                        + " centers or availability zones?) and may result in PGs going inactive until"
                        + " backfilling is complete. Pass --yes-i-really-mean-it to proceed.")
            }
            try handler.service.dependencies.monMaps.mustBeWriteable()
            handler.service.stretch.endStretchRecovery()
            return handler.commitIfChanged("Triggering healthy stretch mode")
        },
        write("osd force_recovery_stretch_mode") { handler, call in
            guard try call.isSure() else {
                throw CommandError(
                    .operationNotPermitted,
                    "This command will increase pool sizes to try and spread them across multiple CRUSH"
                        + " buckets (probably two data centers or availability zones?) and should have"
                        + " happened automaticallyPass --yes-i-really-mean-it to proceed.")
            }
            try handler.service.stretch.forceStretchRecovery()
            return handler.commitIfChanged("Triggering recovery stretch mode")
        },
    ]

    private func commitIfChanged(_ status: String) -> RequestOutcome {
        draft.isEmpty ? .reply(status) : .propose(CommandReply(status: status), now: true)
    }

    private static func ratioCommand(
        _ prefix: String, _ kind: OSDMapDraft.Ratio
    ) -> Command<OSDMapService> {
        write(prefix) { handler, call in
            let ratio = try call.arguments.requiredFloat("ratio")
            handler.draft.setRatio(kind, to: Float(ratio))
            return .propose("\(prefix) \(CephNumber.general(ratio))")
        }
    }

    private func setMaxOSD(_ call: CommandCall) throws -> RequestOutcome {
        let count = try call.arguments.requiredInt("newmax")
        guard count <= settings.maxOSD, count <= Int64(OSDMap.osdLimit) else {
            throw CommandError(
                .outOfRange,
                "cannot set max_osd to \(count) which is > conf.mon_max_osd (\(settings.maxOSD))")
        }
        let limit = Int32(clamping: max(0, count))
        if let osd = next.osdNumbers.first(where: { $0 >= limit && next.exists($0) }) {
            throw CommandError(
                .busy,
                "cannot shrink max_osd to \(count) because osd.\(osd) (and possibly others) still in use")
        }
        draft.setMaxOSD(limit)
        return .propose("set new max_osd = \(limit)")
    }

    private func requireClients(_ call: CommandCall) throws -> RequestOutcome {
        let release = try call.clientRelease(named: try call.arguments.required("version"))
        let needed = next.minCompatClient
        guard release >= needed else {
            throw CommandError(
                .operationNotPermitted,
                "osdmap current utilizes features that require \(needed); cannot set"
                    + " require_min_compat_client below that to \(release)")
        }
        if try !call.isSure(), let clients = lackingClients(release) {
            throw CommandError(
                .operationNotPermitted,
                "cannot set require_min_compat_client to \(release.name): \(clients); add --yes-i-really-mean-it to"
                    + " do it anyway")
        }
        draft.requireClients(release)
        return .propose("set require_min_compat_client to \(release)")
    }

    /// Describes the connected clients that the required release would lock out; nil if there are none.
    private func lackingClients(_ release: CephRelease) -> String? {
        let needed = release.clientFeatures(at: context.release)
        let counts = sessions.combinedFeatureMap
        let kinds: [(EntityType, String)] = [(.client, "client"), (.mds, "mds"), (.mgr, "mgr")]
        let descriptions = kinds.flatMap { kind, name in
            counts[kind].compactMap { features, count -> String? in
                let missing = ~features & needed.rawValue
                guard missing != 0 else { return nil }
                let looks = CephFeatures(rawValue: features).namedRelease(at: context.release)
                return "\(count) connected \(name)(s) look like \(looks)"
                    + " (missing 0x\(String(missing, radix: 16)))"
            }
        }
        return descriptions.isEmpty ? nil : descriptions.joined(separator: "; ")
    }

    private func requireOSDs(_ call: CommandCall) throws -> RequestOutcome {
        let name = try call.arguments.required("release")
        let isSure = try call.isSure()
        guard let release = CephRelease(name: name), release <= .newest else {
            throw CommandError(
                .invalid, "unrecognized release \(name)" + UnsupportedRelease.advice(ifNamed: name))
        }
        if release == next.requireOSDRelease { return .reply("") }
        if next.requireOSDRelease < (call.release >= .umbrella ? .squid : .luminous), !isSure {
            throw CommandError(
                .operationNotPermitted,
                "Not advisable to continue since current 'require_osd_release' refers to a very old Ceph"
                    + " release. Pass --yes-i-really-mean-it if you really wish to continue.")
        }
        guard next.upOSDCount > 0 || isSure else { throw CommandError.noOSDsUp }
        // A monitor accepts its own release and the two before it.
        if call.release >= .quincy, Int(release.rawValue) + 2 < Int(call.release.rawValue) {
            throw CommandError(.operationNotPermitted, "not supported for this release")
        }
        guard release >= .mimic, let needed = ReleaseRequirements.of(release) else {
            throw CommandError(.operationNotPermitted, "not supported for this release yet")
        }
        guard release >= next.requireOSDRelease || call.release < .reef else { throw Self.loweredRelease }
        guard context.monmap.requiredFeatures.contains(needed.monitors) else {
            let advice =
                release <= context.quorum.terms.newestRelease
                ? "; they can be: ceph mon feature set \(release) --yes-i-really-mean-it (there is no way back)"
                : ""
            throw CommandError(.operationNotPermitted, "not all mons are \(release)\(advice)")
        }
        guard next.upOSDFeatures.contains(needed.connections) || isSure else {
            throw CommandError(
                .operationNotPermitted,
                "not all up OSDs have CEPH_FEATURE_SERVER_\(release.name.uppercased()) feature")
        }
        guard release >= next.requireOSDRelease else { throw Self.loweredRelease }
        draft.requireOSDs(release)
        return .propose("")
    }

    private static let loweredRelease = CommandError(
        .operationNotPermitted, "require_osd_release cannot be lowered once it has been set")

    private func allowCrimson(_ call: CommandCall) throws -> RequestOutcome {
        let features = context.options.string(.enable_experimental_unrecoverable_data_corrupting_features)
            .split { " ,;\t".contains($0) }
        guard try call.isSure(), features.contains("crimson") || features.contains("*") else {
            throw CommandError(
                .operationNotPermitted,
                "This command will allow usage of crimson-osd osd daemons.  crimson-osd is not considered"
                    + " stable and will likely cause crashes or data corruption.  At this time, crimson-osd is"
                    + " mainly useful for performance evaluation, testing, and development.  If you are sure,"
                    + " add --yes-i-really-mean-it and add 'crimson' to the experimental features config. "
                    + " This setting is irrevocable.")
        }
        if next.allowCrimson { return .reply("") }
        draft.allowCrimson()
        return .propose("")
    }
}
