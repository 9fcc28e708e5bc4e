import CephTypes
import StoreHistory

/// Decides from a command's arguments whether it made a change.
struct CommandMatcher {
    private let subject: BlameSubject
    private let change: BlamedChange

    init(_ subject: BlameSubject, _ change: BlamedChange) { (self.subject, self.change) = (subject, change) }

    /// Whether the command names the changed field and its new value.
    func names(_ command: LoggedCommand) -> Bool {
        let prefix = command.prefix
        guard !command.isHidden, isOfKind(prefix), isAboutSubject(command) else { return false }
        switch subject.kind {
        case .pool: return isAboutPart(ofPool: command)
        case .config: return prefix == "config rm" && command["name"] == [change.part] && change.new == nil
        case .auth:
            if change.new == nil && change.part == "key" { return prefix != "auth caps" }
            guard prefix == "auth caps" else {
                return change.part == "key" || change.old == nil || change.new == nil
                    || prefix.hasPrefix("fs ")
            }
            // `caps` lists services and texts in turn.
            let caps = command["caps"] ?? []
            return change.part != "key"
                && zip(caps, caps.dropFirst()).first { $0.0 == change.part }?.1 == change.new
        case .flag: return ["osd set", "osd pause"].contains(prefix) == (change.new == "set")
        case .fs: return isAboutPart(ofFilesystem: command)
        case .profile, .rule, .module:
            let isEnd =
                [" rm", " disable"].contains(where: prefix.hasSuffix) || command["srcname"] == [subject.name]
            return isEnd == (change.new == nil)
        case .osd: return isAboutPart(ofOSD: command)
        case .configKey: return change.new == nil || !["config-key rm", "config-key del"].contains(prefix)
        case .crush: return true
        }
    }

    /// Whether the command could have made the change as a side effect.
    func mayConcern(_ command: LoggedCommand) -> Bool {
        let prefix = command.prefix
        switch subject.kind {
        case .config:
            return command.isHidden && change.new != nil
                || ["config reset", "config assimilate-conf"].contains(prefix)
        case .configKey: return command.isHidden && change.new != nil
        case .auth: return prefix == "auth import"
        case .osd where ["weight", "location", "class"].contains(change.part):
            return prefix == "osd setcrushmap" || prefix == "osd crush set" && command["id"] == nil
                || prefix == "osd crush reweight-subtree" && change.part == "weight"
                    && says(command, "weight")
                || ["osd crush rename-bucket", "osd crush swap-bucket"].contains(prefix)
                    && change.part == "location"
                || prefix == "osd crush class rename" && change.part == "class"
        case .osd:
            return prefix == "osd reweightn" && change.part == "reweight"
                || ["osd new", "osd create"].contains(prefix) && command["id"] == nil && change.old == nil
        case .rule, .crush: return ["osd setcrushmap", "osd crush set"].contains(prefix)
        case .pool, .flag, .profile, .fs, .module: return false
        }
    }

    /// The prefixes of the commands that change subjects of this kind.
    private func isOfKind(_ prefix: String) -> Bool {
        let beginnings: [String] =
            switch subject.kind {
            case .pool: ["osd pool ", "osd tier ", "fs new", "fs add_data_pool"]
            case .config: ["config "]
            case .configKey: ["config-key "]
            case .auth: ["auth ", "fs authorize", "fs deauthorize", "osd new", "osd purge", "osd destroy"]
            case .flag: ["osd set", "osd unset", "osd pause", "osd unpause"]
            case .crush: ["osd crush ", "osd setcrushmap", "osd purge", "osd pool create"]
            case .rule: ["osd crush rule ", "osd pool create"]
            case .profile: ["osd erasure-code-profile "]
            case .osd: ["osd "]
            case .fs: ["fs "]
            case .module: ["mgr module "]
            }
        return beginnings.contains(where: prefix.hasPrefix)
    }

    private func isAboutSubject(_ command: LoggedCommand) -> Bool {
        let name = subject.name
        func has(_ values: [String], in parameters: String...) -> Bool {
            parameters.contains { command[$0]?.contains(where: values.contains) == true }
        }
        return switch subject.kind {
        case .crush: command.prefix != "osd pool create" || command["pool_type"] == ["erasure"]
        // `osd purge 3` removes the key of osd.3.
        case .auth: has([name], in: "entity") || has([name, String(name.trimmingPrefix("osd."))], in: "id")
        case .osd: has([name, "osd.\(name)", "all", "any", "*"], in: "id", "ids", "name")
        case .pool:
            has(
                [name] + (change.part == "name" ? [change.old, change.new].compactMap(\.self) : []),
                in: "pool", "srcpool", "destpool", "tierpool", "metadata", "data")
        case .config: has([change.section ?? name], in: "who")
        case .configKey: has([name], in: "key")
        case .flag: has([name], in: "key") || name == "pause" && command.prefix.hasSuffix("pause")
        // An erasure-coded pool gets a rule of its own name.
        case .rule: has([name], in: "name", "srcname", "dstname", "pool")
        case .profile: has([name], in: "name")
        case .fs: has([name], in: "fs_name", "new_fs_name")
        case .module: has([name], in: "module")
        }
    }

    private func isAboutPart(ofOSD command: LoggedCommand) -> Bool {
        switch command.prefix {
        case "osd out": change.part == "reweight" && change.new == "0"
        case "osd in": change.part == "reweight" && change.new != "0"
        case "osd reweight", "osd primary-affinity":
            command.prefix == "osd \(change.part)" && says(command, "weight")
        case "osd crush reweight": change.part == "weight" && says(command, "weight")
        case "osd crush add", "osd crush set":
            change.part == "location" || change.part == "weight" && says(command, "weight")
        // An OSD that starts sends this command, which keeps the weight that the OSD already has.
        case "osd crush create-or-move":
            change.part == "location" || change.part == "weight" && change.old == nil
        case "osd crush move": change.part == "location"
        case "osd crush rm", "osd crush remove", "osd crush unlink":
            change.part == "location" || ["weight", "class"].contains(change.part) && change.new == nil
        case "osd crush set-device-class": change.part == "class" && change.new != nil
        case "osd crush rm-device-class": change.part == "class" && change.new == nil
        case "osd new", "osd create": change.old == nil && !["weight", "location"].contains(change.part)
        case "osd rm", "osd purge-actual", "osd purge-new": change.new == nil
        default: false
        }
    }

    private func isAboutPart(ofFilesystem command: LoggedCommand) -> Bool {
        switch command.prefix {
        case "fs set": setsPart(command)
        case "fs new": change.old == nil
        case "fs rm": change.new == nil
        case "fs rename": change.old == nil || change.new == nil
        case "fs fail": change.part == "joinable"
        case "fs add_data_pool", "fs rm_data_pool": change.part == "data pools"
        default: command.prefix == "fs reset"
        }
    }

    private func setsPart(_ command: LoggedCommand) -> Bool {
        (Self.settingNames[change.part] ?? [change.part]).contains(command["var"]?.first ?? "")
            && says(command, "val")
    }

    private func isAboutPart(ofPool command: LoggedCommand) -> Bool {
        switch command.prefix {
        // Setting `size` also changes `min_size`.
        case "osd pool set":
            return setsPart(command) || change.part == "min_size" && command["var"] == ["size"]
        case "osd pool stretch set", "osd pool stretch unset": return command[change.part] != nil
        case "osd pool set-quota": return command["field"] == [change.part]
        case "osd pool rename": return change.part == "name"
        case "osd pool create": return change.old == nil
        case "osd pool delete", "osd pool rm": return change.new == nil
        case _ where command.prefix.hasPrefix("osd pool application"): return command["app"] == [change.part]
        case "fs new", "fs add_data_pool": return change.part == "cephfs"
        default:
            return command.prefix.hasPrefix("osd tier ") && PoolVariable.named(change.part)?.scope == .tiers
        }
    }

    /// Fields that have other names in commands.
    private static let settingNames = [
        "pg_num": ["pg_num", "pg_num_actual"], "pgp_num": ["pgp_num", "pgp_num_actual", "pg_num"],
        "joinable": ["joinable", "cluster_down", "down"], "max_mds": ["max_mds", "down"],
    ]

    /// Whether the command's argument equals the new value.
    private func says(_ command: LoggedCommand, _ name: String) -> Bool {
        guard let said = command[name]?.first.flatMap(Double.init), let new = change.new.flatMap(Double.init)
        else {
            return true
        }
        // Weights are stored in units of 2^-16.
        return abs(said - new) < 0x1p-15
    }
}
