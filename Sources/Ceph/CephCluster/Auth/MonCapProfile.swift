import CephEncoding

extension MonCapGrant {
    /// The clauses that the profile expands to (`MonCapGrant::expand_profile`); empty if the clause has no
    /// profile or an unknown one.
    public func expandedProfile(for name: AuthEntityName) -> [MonCapGrant] {
        switch profile {
        case "read-only": [MonCapGrant(.read)]
        case "read-write": [MonCapGrant([.read, .write])]
        case "mon", "osd", "mds", "mgr": (Self.daemonGrants[profile] ?? []) + Self.privateKeys(of: name)
        case "bootstrap-osd", "bootstrap-mds", "bootstrap-mgr", "bootstrap-rgw": Self.bootstrap(profile)
        case "bootstrap-rbd", "bootstrap-rbd-mirror": Self.bootstrapRBD(profile)
        case "fs-client": Self.reads("mon", "mds", "osd", "pg")
        case "simple-rados-client": Self.reads("mon", "osd", "pg")
        case "simple-rados-client-with-blocklist":
            Self.reads("mon", "osd", "pg") + [Self.addsToBlocklist("osd blocklist", "blocklistop")]
        case "crash": Self.reads("mon")
        case "cephfs-mirror":
            Self.reads("mon", "mds", "osd", "pg") + [Self.getsKeys(.prefix("cephfs/mirror/peer/"))]
        case "rgw": Self.gateway
        case "role-definer": Self.reads("mon") + [MonCapGrant(service: "auth", .all)]
        default: profile.hasPrefix("rbd") ? Self.rbd(profile) : []
        }
    }

    /// The clauses of the profile that can apply to a command, or to a message if `command` is empty. Thousands of OSDs have
    /// each message checked, and building their clauses again would take longer than handling the message.
    func expandedProfile(for name: AuthEntityName, command: String) -> [MonCapGrant] {
        guard !command.hasPrefix("config-key"), let grants = Self.daemonGrants[profile] else {
            return expandedProfile(for: name)
        }
        return grants
    }

    private static let daemonGrants = Dictionary(
        uniqueKeysWithValues: ["mon", "osd", "mds", "mgr"].map { ($0, daemon($0)) })

    /// The permissions for messages that each daemon's profile gives on the services that it names.
    static let daemonServices = daemonGrants.mapValues { grants in
        Dictionary(grants.filter { !$0.service.isEmpty }.map { ($0.service, $0.allow) }) { $0.union($1) }
    }

    private static func reads(_ services: String...) -> [MonCapGrant] {
        services.map { MonCapGrant(service: $0, .read) }
    }

    private static func daemon(_ profile: String) -> [MonCapGrant] {
        switch profile {
        case "mon": [MonCapGrant(service: "mon", .all), MonCapGrant(service: "log", .all)]
        case "osd":
            [
                MonCapGrant(service: "osd", .all), MonCapGrant(service: "mon", .read),
                MonCapGrant(service: "pg", [.read, .write]), MonCapGrant(service: "log", .write),
                MonCapGrant(
                    command: "config set", with: ["name": .regex("osd_mclock_max_capacity_iops_(hdd|ssd)")]),
                MonCapGrant(
                    command: "config rm",
                    with: [
                        "name": .regex(
                            "^(osd_max_backfills|osd_recovery_max_active(.*)|osd_mclock_scheduler_(.*))")
                    ]),
            ]
        case "mds":
            [
                MonCapGrant(service: "mds", .all), MonCapGrant(service: "mon", .read),
                MonCapGrant(service: "osd", .read), MonCapGrant(command: "osd pool rmsnap"),
                MonCapGrant(command: "osd blocklist"), MonCapGrant(command: "osd blacklist"),
                MonCapGrant(service: "log", .write),
            ]
        case "mgr":
            [MonCapGrant(service: "mgr", .all), MonCapGrant(service: "auth", .all)]
                + ["log", "mon", "mds", "fs", "osd", "config-key", "config"].map {
                    MonCapGrant(service: $0, [.read, .write])
                }
                + [
                    "auth get-or-create", "auth caps", "auth rm", "smart", "heap", "dump_mempools",
                ].map { MonCapGrant(command: $0) }
        default: []
        }
    }

    /// The grants of an S3 gateway, which creates and tunes its own pools, and reads its certificates. Since 19.2.9.
    private static var gateway: [MonCapGrant] {
        reads("mon", "osd", "pg") + [
            MonCapGrant(command: "log"),
            MonCapGrant(command: "osd pool create"),
            MonCapGrant(command: "osd pool application enable", with: ["app": .equal("rgw")]),
            MonCapGrant(
                command: "osd pool set", with: ["var": .regex("pg_autoscale_bias|recovery_priority|bulk")]),
            getsKeys(.prefix("rgw/")),
        ]
    }

    /// The grants for a daemon's private `config-key` entries.
    private static func privateKeys(of name: AuthEntityName) -> [MonCapGrant] {
        ["get", "put", "set", "exists", "delete"].map {
            MonCapGrant(command: "config-key \($0)", with: ["key": .prefix("daemon-private/\(name)/")])
        }
    }

    private static func getsKeys(_ key: StringConstraint) -> MonCapGrant {
        MonCapGrant(command: "config-key get", with: ["key": key])
    }

    /// The grant to blocklist a dead client that held a lock, by an address with its nonce.
    private static func addsToBlocklist(_ command: String, _ operation: String) -> MonCapGrant {
        MonCapGrant(command: command, with: [operation: .equal("add"), "addr": .regex("^[^/]+/[0-9]+$")])
    }

    private static func createsKey(
        _ entity: String, mon: String, _ caps: CephMap<String, StringConstraint> = [:]
    ) -> MonCapGrant {
        var arguments = caps
        arguments["entity"] = .prefix(entity)
        arguments["caps_mon"] = .equal(mon)
        return MonCapGrant(command: "auth get-or-create", with: arguments)
    }

    private static func bootstrap(_ profile: String) -> [MonCapGrant] {
        let common = reads("mon", "osd") + [MonCapGrant(command: "mon getmap")]
        return switch profile {
        case "bootstrap-osd":
            common + [MonCapGrant(command: "osd new"), MonCapGrant(command: "osd purge-new")]
        case "bootstrap-mds":
            common + [
                createsKey(
                    "mds.", mon: "allow profile mds",
                    ["caps_osd": .equal("allow rwx"), "caps_mds": .equal("allow")])
            ]
        case "bootstrap-mgr": common + [createsKey("mgr.", mon: "allow profile mgr")]
        case "bootstrap-rgw":
            common + [
                createsKey("client.rgw.", mon: "allow rw", ["caps_osd": .equal("allow rwx")]),
                createsKey("client.rgw.", mon: "profile rgw", ["caps_osd": .equal("profile rgw")]),
            ]
        default: []
        }
    }

    private static func bootstrapRBD(_ profile: String) -> [MonCapGrant] {
        // The pattern matches a list of `rbd` profiles, each with an optional pool.
        let quote = "['\"]?"
        let pool = "([ ]+pool(=|[ ]+)\(quote)[^,'\"]+\(quote))?"
        let osd = "^([ ,]*profile(=|[ ]+)\(quote)rbd[^ ,'\"]*\(quote)\(pool))+$"
        let mon = profile == "bootstrap-rbd-mirror" ? "profile rbd-mirror" : "profile rbd"
        return reads("mon") + [createsKey("client.", mon: mon, ["caps_osd": .regex(osd)])]
    }

    private static func rbd(_ profile: String) -> [MonCapGrant] {
        let common =
            reads("mon", "osd", "pg") + [
                addsToBlocklist("osd blocklist", "blocklistop"),
                addsToBlocklist("osd blacklist", "blacklistop"),
            ]
        return switch profile {
        case "rbd-mirror": common + [getsKeys(.prefix("rbd/mirror/"))]
        case "rbd-mirror-peer":
            common + [
                getsKeys(.regex("rbd/mirror/[^/]+")),
                MonCapGrant(command: "config-key set", with: ["key": .prefix("rbd/mirror/peer/")]),
            ]
        default: common
        }
    }
}
