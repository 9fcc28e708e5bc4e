import CephCluster
import CephCommands
import CephCommon
import CephEncoding
import CephPlacement
import Monitor
import NIOCore
import StoreModel

/// Finds the commands to which the real monitor may reply differently, because it has an input that the sandbox lacks.
/// Each result names that input and says why it is missing.
struct MissingInputs {
    let source: PlanSource
    let sandbox: MonitorSandbox

    /// The input without which the command cannot be simulated at all.
    func required(by prefix: String) -> String? {
        StatePart.allCases.filter { $0.isRequired(by: prefix) }.compactMap(describeIfMissing).first
    }

    /// The input that may reverse the sandbox's reply, whichever that is.
    func deciding(_ command: CommandArguments, input: ByteBuffer) throws -> String? {
        try parts(consultedBy: command, hasInput: input.readableBytes > 0).compactMap(describeIfMissing).first
    }

    /// The input that may make a command valid which the parser rejects.
    func excusing(syntaxError error: CommandError) -> String? {
        guard source.commands == nil else { return nil }
        // Without a monmap, the release is that of the OSDs, and the monitors may be ahead of it.
        if sandbox.osdMap.requireOSDRelease < .newest, let monitors = describeIfMissing(.monitors) {
            return monitors
        }
        return error.status.hasPrefix("no valid command found") ? describeIfMissing(.managers) : nil
    }

    /// The unknown options that may lift a refusal. The command is repeated with other values, on a copy of the sandbox.
    func excusing(_ refusal: CommandError, of command: CommandArguments, input: ByteBuffer) throws -> String?
    {
        guard let reason = source.missing[.options] ?? source.missing[.configuration] else { return nil }
        func changesReply(_ options: [(name: String, value: String)]) throws -> Bool {
            let copy = try MonitorSandbox(on: sandbox.store, for: source, adding: options)
            let reply = try copy.run(command, input: input)
            return reply.code != refusal.code || reply.status != refusal.status
        }
        let known = source.options.map { MonitorOptions.normalized($0.name) }
        let unknown = Self.lenientOptions.filter { !known.contains($0.name) }
        guard try changesReply(unknown) else { return nil }
        let names = try unknown.filter { try changesReply([$0]) }.map(\.name)
        return "the monitors' \(names.isEmpty ? "options" : names.joined(separator: " and ")): \(reason)"
    }

    /// The options because of which a monitor refuses commands, each with a value that permits what its default refuses.
    private static let lenientOptions: [(name: String, value: String)] = [
        ("mon_allow_pool_delete", "true"), ("mon_allow_pool_size_one", "true"),
        ("mon_max_pg_per_osd", "1000000"), ("mon_max_pool_pg_num", "1048576"), ("mon_max_osd", "100000"),
        ("mon_auth_allow_insecure_key", "true"), ("mon_auth_validate_all_caps", "false"),
        ("osd_pool_default_size", "2"), ("mon_stretch_max_bucket_weight_delta", "1000"),
        ("filestore_merge_threshold", "0"), ("debug_allow_any_pool_priority", "true"),
        ("mon_debug_no_require_bluestore_for_ec_overwrites", "true"),
        ("mon_debug_unsafe_allow_tier_with_nonempty_snaps", "true"),
        ("enable_experimental_unrecoverable_data_corrupting_features", "*"),
    ]

    private func describeIfMissing(_ part: StatePart) -> String? {
        let reason: String? =
            switch part {
            case .votes: "only the running leader has them"
            case .clients: source.clients == nil ? "only running monitors know them" : nil
            case .monitorKey: sandbox.state.hasMonitorKey ? nil : "it is only in the monitors' keyring files"
            default: source.missing[part]
            }
        return reason.map { "\(part.name): \($0)" }
    }

    /// The parts that a command's handler reads in addition to those that it requires.
    private func parts(consultedBy command: CommandArguments, hasInput: Bool) throws -> [StatePart] {
        let features = sandbox.monMap.requiredFeatures
        let isSure = try command.bool("yes_i_really_mean_it")
        switch command.prefix {
        case "mon feature set" where isSure:
            let feature = try MonFeatures(name: command.required("feature_name"))
            return feature.map(features.contains) == false ? [.votes] : []
        case "mon set" where sandbox.monMap.hasCiphers && !features.contains(.cephxAES256K): return [.votes]
        case "osd force_recovery_stretch_mode" where isSure && sandbox.osdMap.degradedStretchMode != 0:
            return [.votes]
        case "osd require-osd-release": return [.monitors]
        case "osd set-require-min-compat-client" where !isSure: return [.clients]
        case "osd pool set": return try command.string("var") == "allow_ec_overwrites" ? [.osdMetadata] : []
        case "osd pool mksnap": return [.fileSystems]
        case "osd tier cache-mode": return [.pgStatistics]
        case "osd new" where hasInput:
            return try hasDiskKey(command) ? [.keys, .configKeyValues] : [.keys, .configKeys]
        case "mds fail", "fs fail": return isSure ? [] : [.mdsHealth]
        case "fs set" where !isSure: return try command.string("var") == "max_mds" ? [.mdsHealth] : []
        case "config set": return try command.required("name").hasPrefix("mgr/") ? [.managers] : []
        case let prefix where prefix.hasPrefix("auth "):
            return try command.string("entity") == "mon." ? [.monitorKey] : []
        default: return []
        }
    }

    private func hasDiskKey(_ command: CommandArguments) throws -> Bool {
        let uuid = try command.string("uuid") ?? ""
        let key = StoreKey(StorePrefix.configKeys, "dm-crypt/osd/\(uuid.lowercased())/luks")
        return try sandbox.store.value(of: key) != nil
    }
}

extension MonitorSandbox {
    /// Creates a sandbox with everything that a source knows besides its store.
    convenience init(
        on store: any KeyValueReader, for source: PlanSource,
        adding options: [(name: String, value: String)] = []
    ) throws {
        try self.init(
            store: store, now: source.now, options: source.options + options, clients: source.clients ?? [],
            keyring: source.keyring)
    }
}
