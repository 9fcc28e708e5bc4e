import CephCluster
import CephCommands
import CephCommon
import CephEncoding
import CephPlacement

/// Commands that create, remove, rename and configure pools.
struct PoolCommands: OSDMapCommands {
    let service: OSDMapService

    static let commands: [Command<OSDMapService>] = [
        write("osd pool create") { try $0.createPool($1) },
        deletion("osd pool delete"),
        deletion("osd pool rm"),
        write("osd pool rename") { try $0.renamePool($1) },
        write("osd pool set-quota") { try $0.setQuota($1) },
    ]

    private static func deletion(
        _ prefix: String
    ) -> Command<OSDMapService> {
        write(prefix) { try $0.deletePool($1) }
    }

    private func createPool(_ call: CommandCall) throws -> RequestOutcome {
        let arguments = call.arguments
        guard let name = try arguments.string("pool") else { throw CommandError.silent }
        if try isReserved(name, call) { return Self.reservedName }
        var wanted = NewPool(name: name)
        let given = try arguments.string("pool_type") ?? ""
        let type = given.isEmpty ? context.options.string(.osd_pool_default_type) : given
        if let number = next.pool(named: wanted.name), let existing = next.pools[number] {
            guard type == existing.typeName else {
                throw CommandError(.invalid, "pool '\(wanted.name)' cannot change to type \(type)")
            }
            return .reply("pool '\(wanted.name)' already exists")
        }
        guard type == "replicated" || type == "erasure" else {
            throw CommandError(.invalid, "unknown pool type '\(type)'")
        }
        wanted.isErasure = type == "erasure"
        wanted.pgNum = try arguments.int("pg_num") ?? 0
        wanted.pgpNum = try arguments.int("pgp_num") ?? wanted.pgNum
        wanted.pgNumMin = try arguments.int("pg_num_min") ?? 0
        wanted.pgNumMax = try arguments.int("pg_num_max") ?? 0
        try readRule(&wanted, arguments)
        guard wanted.expectedObjects >= 0 else {
            throw CommandError(.invalid, "'expected_num_objects' must be non-negative")
        }
        try checkFileStore(wanted, isSure: call.isSure())
        if let fastRead = try arguments.int("fast_read"), fastRead >= 0 { wanted.fastRead = fastRead > 0 }
        wanted.size = try arguments.int("size") ?? 0
        wanted.targetSizeBytes = try arguments.int("target_size_bytes") ?? 0
        wanted.targetSizeRatio = try arguments.float("target_size_ratio") ?? 0
        wanted.autoscaleMode = try arguments.string("autoscale_mode") ?? ""
        wanted.isBulk = try arguments.bool("bulk")
        wanted.isCrimson = try call.release >= .reef && arguments.bool("crimson")
        try service.poolCreation.addPool(wanted)
        return .propose("pool '\(wanted.name)' created")
    }

    /// Whether a pool name is reserved: since 18.2, names that begin with a dot need confirmation. Ceph reports this
    /// refusal without an error code.
    private func isReserved(_ name: String, _ call: CommandCall) throws -> Bool {
        try call.release >= .reef && name.hasPrefix(".") && !call.isSure()
    }

    private static var reservedName: RequestOutcome { .reply("pool names beginning with . are not allowed") }

    /// Reads rule and profile. The command line puts a replicated pool's rule in the place of the profile,
    /// and the number of objects in the place of the rule.
    private func readRule(_ wanted: inout NewPool, _ arguments: CommandArguments) throws {
        wanted.ruleName = try arguments.string("rule") ?? ""
        wanted.profile = try arguments.string("erasure_code_profile") ?? ""
        var isImplicit = false
        if wanted.isErasure {
            if wanted.profile.isEmpty { wanted.profile = "default" }
            if wanted.profile == "default", next.erasureCodeProfiles["default"] == nil {
                service.erasureCodes.addProfile("default", try service.erasureCodes.defaultProfile)
                throw Retry.whenCommitted
            }
            if wanted.ruleName.isEmpty {
                isImplicit = true
                wanted.ruleName = wanted.profile == "default" ? "erasure-code" : wanted.name
            }
            wanted.expectedObjects = try arguments.int("expected_num_objects") ?? 0
        } else if wanted.profile.isEmpty {
            wanted.expectedObjects = try arguments.int("expected_num_objects") ?? 0
        } else {
            if !wanted.ruleName.isEmpty {
                do {
                    wanted.expectedObjects = try CephNumberText.integer(wanted.ruleName)
                } catch {
                    throw CommandError(
                        .invalid, "error parsing integer value '\(wanted.ruleName)': \(error)")
                }
            }
            wanted.ruleName = wanted.profile
        }
        if !isImplicit, !wanted.ruleName.isEmpty { _ = try service.poolRules.rule(named: wanted.ruleName) }
    }

    /// FileStore needs the expected number of objects.
    private func checkFileStore(_ wanted: NewPool, isSure: Bool) throws {
        let threshold = context.options.int(.filestore_merge_threshold)
        let next = next
        let hasFileStore = try service.metadataStore.fields(["osd_objectstore"]).contains {
            next.exists($0.key) && $0.value["osd_objectstore"] == "filestore"
        }
        guard hasFileStore else { return }
        if wanted.expectedObjects > 0, threshold > 0 {
            throw CommandError(
                .invalid, "'expected_num_objects' requires 'filestore_merge_threshold < 0'")
        }
        let osds = Int64(next.osdCount)
        if wanted.expectedObjects == 0, threshold < 0, !isSure, osds > 0,
            wanted.pgNum >= 1024 || wanted.pgNum / osds >= 100
        {
            throw CommandError(
                .operationNotPermitted,
                "For better initial performance on pools expected to store a large number of objects,"
                    + " consider supplying the expected_num_objects parameter when creating the pool."
                    + " Pass --yes-i-really-mean-it to ignore it")
        }
    }

    private func renamePool(_ call: CommandCall) throws -> RequestOutcome {
        let source = try call.arguments.required("srcpool")
        let target = try call.arguments.required("destpool")
        if try isReserved(target, call) { return Self.reservedName }
        let targetExists = next.pool(named: target) != nil
        guard let number = next.pool(named: source) else {
            guard targetExists else { throw CommandError(.noEntry, "unrecognized pool '\(source)'") }
            return .reply(
                "pool '\(source)' does not exist; pool '\(target)' does -- assuming successful rename")
        }
        guard !targetExists else { throw CommandError(.exists, "pool '\(target)' already exists") }
        draft.setName(of: number, to: target)
        return .propose("pool '\(source)' renamed to '\(target)'")
    }

    private func setQuota(_ call: CommandCall) throws -> RequestOutcome {
        let (number, _, name) = try pool(call, in: next)
        let field = try call.arguments.required("field")
        let text = CephNumberText.withShortUnit(try call.arguments.required("val"), at: call.release)
        guard field == "max_objects" || field == "max_bytes" else {
            throw CommandError(
                .invalid, "unrecognized field '\(field)'; should be 'max_bytes' or 'max_objects'")
        }
        let value: UInt64
        do {
            value =
                field == "max_bytes"
                ? try CephNumberText.bytes(text) : try CephNumberText.count(text)
        } catch {
            throw CommandError(.invalid, "error parsing value '\(text)': \(error)")
        }
        withPool(number) { pool in
            if field == "max_bytes" { pool.quotaMaxBytes = value } else { pool.quotaMaxObjects = value }
        }
        return .propose("set-quota \(field) = \(Int64(bitPattern: value)) for pool \(name)")
    }

    private func deletePool(_ call: CommandCall) throws -> RequestOutcome {
        let name = try call.arguments.required("pool")
        guard let number = next.pool(named: name) else { return .reply("pool '\(name)' does not exist") }
        let isSure = try call.arguments.bool("yes_i_really_really_mean_it")
        let isNotFaking = try call.arguments.bool("yes_i_really_really_mean_it_not_faking")
        guard try call.arguments.string("pool2") == name, isSure || isNotFaking else {
            throw CommandError(
                .operationNotPermitted,
                "WARNING: this will *PERMANENTLY DESTROY* all data stored in pool \(name)."
                    + "  If you are *ABSOLUTELY CERTAIN* that is what you want, pass the pool name *twice*,"
                    + " followed by --yes-i-really-really-mean-it.")
        }
        try PoolRemoval(service: service).removePool(number, withoutFaking: isSure)
        return .propose("pool '\(name)' removed")
    }
}
