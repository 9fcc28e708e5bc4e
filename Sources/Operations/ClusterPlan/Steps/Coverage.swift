import CephCluster
import CephCommands
import CephTypes
import Monitor

/// The extent to which the checks cover the effects of a write command. ``CommandTable`` declares it.
enum Coverage: Equatable, Sendable {
    /// The groups of checks in ``RiskAssessment``.
    enum Check: String, Sendable {
        case placement, pools, removal, access, monitors, filesystems, daemons, health
    }

    case judged([Check])
    case harmless
    case notJudged

    /// - Returns: nil if the command has no valid declaration.
    init?(declaredFor prefix: String) {
        let words =
            CommandTable.planChecks[prefix] ?? (Self.balancerCommands.contains(prefix) ? ["harmless"] : [])
        let checks = words.compactMap(Check.init)
        switch words {
        case ["harmless"]: self = .harmless
        case ["none"]: self = .notJudged
        case _ where !checks.isEmpty && checks.count == words.count: self = .judged(checks)
        default: return nil
        }
    }

    init(of arguments: CommandArguments) throws {
        self = Coverage(declaredFor: arguments.prefix) ?? .notJudged
        if ["config set", "config rm"].contains(arguments.prefix),
            Self.isTuning(try arguments.required("name"), value: try arguments.string("value"))
        {
            self = .harmless
        }
        guard let (parameter, names) = Self.reviewedVariables[arguments.prefix] else { return }
        let variable = try arguments.string(parameter) ?? ""
        let isTierVariable = PoolVariable.named(variable)?.scope == .tiers
        if !isTierVariable, !names.split(whereSeparator: \.isWhitespace).contains(variable[...]) {
            self = .notJudged
        }
    }

    /// The balancer moves PGs only within their rules, and they stay active.
    private static let balancerCommands = [
        "on", "off", "mode", "optimize", "execute", "rm", "reset", "pool add", "pool rm",
    ].map { "balancer \($0)" }

    /// Whether an option only changes logging, warnings or the pace of background work. A limit of 0 could stop recovery.
    private static func isTuning(_ option: String, value: String?) -> Bool {
        let limits = ["osd_max_backfills", "osd_recovery_max_"]
        let others = [
            "debug_", "mon_warn_", "log_to_", "mon_cluster_log_to_", "osd_recovery_sleep",
            "osd_recovery_op_priority", "osd_mclock_profile",
            "osd_mclock_override_recovery_settings", "osd_max_scrubs", "osd_scrub_begin_", "osd_scrub_end_",
            "osd_scrub_sleep", "osd_scrub_load_threshold",
            "osd_scrub_min_interval", "osd_scrub_max_interval", "osd_scrub_during_recovery",
            "osd_deep_scrub_interval", "osd_snap_trim_sleep", "osd_delete_sleep",
            "mon_osd_down_out_interval", "mon_allow_pool_", "target_max_misplaced_ratio", "mgr/balancer/",
        ]
        // The other `debug_` options, which inject faults, are booleans.
        if option.hasPrefix("debug_"), value?.allSatisfy({ $0.isNumber || $0 == "/" }) == false {
            return false
        }
        return others.contains(where: option.hasPrefix)
            || limits.contains(where: option.hasPrefix) && Int(value ?? "1") ?? 0 > 0
    }

    /// The variables of `set` commands whose effects are checked or harmless. A new variable is not judged until it is listed.
    private static let reviewedVariables: [String: (parameter: String, names: String)] = [
        "osd pool set": (
            "var",
            """
            size min_size pg_num pgp_num crush_rule hashpspool nodelete nopgchange nosizechange write_fadvise_dontneed noscrub
            nodeep-scrub fast_read allow_ec_overwrites scrub_min_interval scrub_max_interval deep_scrub_interval recovery_priority
            recovery_op_priority scrub_priority compression_mode compression_algorithm compression_required_ratio csum_type
            pg_autoscale_mode pg_autoscale_bias pg_num_min pg_num_max target_size_bytes target_size_ratio bulk eio read_ratio
            """
        ),
        "fs set": (
            "var",
            """
            max_mds max_file_size max_xattr_size allow_new_snaps allow_standby_replay standby_count_wanted session_timeout
            session_autoclose down joinable cluster_down min_compat_client refuse_client_session refuse_standby_for_another_fs
            """
        ),
        "mon set": ("name", "auth_allowed_ciphers auth_preferred_cipher"),
    ]
}
