import CephTypes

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
        case .config: return prefix == "config rm" && command.mentions(change.part) && change.new == nil
        case .auth:
            if change.new == nil && change.part == "key" { return prefix != "auth caps" }
            // `caps` lists services and texts in turn.
            if prefix == "auth caps", let new = change.new { return command.mentions(new) }
            return true
        case .flag: return prefix.hasPrefix("osd set") == (change.new == "set")
        case .fs:
            guard prefix == "fs set" else { return true }
            let names = Self.settingNames[change.part] ?? [change.part]
            return names.contains(command["var"]?.first ?? "") && says(command, "val")
        case .profile, .rule, .module:
            let isEnd = [" rm", " disable"].contains(where: prefix.hasSuffix)
            return isEnd == (change.new == nil)
        case .configKey, .crush, .osd: return true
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
        case .rule, .crush, .osd: return ["osd setcrushmap", "osd crush set"].contains(prefix)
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
            case .flag: ["osd set", "osd unset"]
            case .crush: ["osd crush ", "osd setcrushmap", "osd new", "osd purge", "osd pool create"]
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
        switch subject.kind {
        case .crush: return command.prefix != "osd pool create" || command["pool_type"] == ["erasure"]
        case .auth:
            // `osd purge 3` removes the key of osd.3.
            let number = name.hasPrefix("osd.") ? String(name.dropFirst(4)) : name
            return command.mentions(name) || command.prefix.hasPrefix("osd ") && command.mentions(number)
                || command.prefix.hasPrefix("fs ")
                    && command.mentions(String(name.drop { $0 != "." }.dropFirst()))
        case .osd: return command.mentions(name) || command.mentions("osd.\(name)")
        case .pool:
            return command.mentions(name)
                || change.part == "name"
                    && [change.old, change.new].contains { $0.map(command.mentions) ?? false }
        default: return command.mentions(name)
        }
    }

    private func isAboutPart(ofPool command: LoggedCommand) -> Bool {
        switch command.prefix {
        case "osd pool set":
            let names = Self.settingNames[change.part] ?? [change.part]
            let variable = command["var"]?.first ?? ""
            // Setting `size` also changes `min_size`.
            if change.part == "min_size", variable == "size" { return true }
            return names.contains(variable) && says(command, "val")
        case "osd pool set-quota": return command["field"] == [change.part]
        case "osd pool rename": return change.part == "name"
        case "osd pool create": return change.old == nil
        case "osd pool delete", "osd pool rm": return change.new == nil
        case _ where command.prefix.hasPrefix("osd pool application"): return command["app"] == [change.part]
        case "fs new", "fs add_data_pool": return change.part == "cephfs"
        default: return true
        }
    }

    /// Fields that have other names in commands.
    private static let settingNames = [
        "pg_num": ["pg_num", "pg_num_actual"], "pgp_num": ["pgp_num", "pgp_num_actual", "pg_num"],
        "joinable": ["joinable", "cluster_down", "down"], "max_mds": ["max_mds", "down"],
    ]

    /// Whether the command's argument equals the new value.
    private func says(_ command: LoggedCommand, _ name: String) -> Bool {
        guard let said = command[name]?.first.flatMap(Int.init), let new = change.new.flatMap(Int.init) else {
            return true
        }
        return said == new
    }
}
