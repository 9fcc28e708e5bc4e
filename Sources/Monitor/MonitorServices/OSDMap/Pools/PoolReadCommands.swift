import CephCommands
import CephCommon
import CephEncoding
import CephPlacement
import CephTypes
import NIOCore

/// Commands that show pools and their settings.
struct PoolReadCommands: OSDMapCommands {
    let service: OSDMapService

    static let commands: [Command<OSDMapService>] = [
        read("osd lspools") { handler, call in
            let names = handler.committed.pools.keys.map { ($0, handler.committed.poolNames[$0] ?? "") }
            return call.reply(plain: names.map { "\($0.0) \($0.1)" }.joined(separator: "\n")) { formatter in
                formatter.array("pools") { list in
                    for (number, name) in names {
                        list.object("pool") {
                            $0.int("poolnum", number)
                            $0.string("poolname", name)
                        }
                    }
                }
            }.byLines()
        },
        cachedRead("osd pool ls") { try $0.listPools($1) },
        read("osd pool get") { try $0.getVariable($1) },
        read("osd pool get-quota") { try $0.getQuota($1) },
        read("osd pool application get") { try $0.getApplication($1) },
    ]

    private func listPools(_ call: CommandCall) throws -> ReplyCache.Writer {
        let (committed, form) = (committed, call.form)
        guard try call.arguments.string("detail") == "detail" else {
            let names = committed.pools.keys.map(committed.poolName)
            return {
                form.reply(plain: names.map { $0 + "\n" }.joined()) {
                    $0.strings("pools", each: "pool_name", names)
                }
            }
        }
        return {
            form.reply(plain: committed.printedPools(at: form.release).map { $0 + "\n" }.joined() + "\n") {
                committed.dumpPools(to: &$0, numberedAs: "pool_id")
            }
        }
    }

    private func getVariable(_ call: CommandCall) throws -> CommandReply {
        let (number, pool, name) = try pool(call, in: committed)
        let wanted = try call.arguments.required("var")
        let known = PoolVariable.all.filter {
            $0.since <= call.release && call.release <= $0.until ?? call.release
        }
        var chosen = known.filter { $0.applies(to: pool) }
        if wanted != "all" {
            guard let variable = known.first(where: { $0.name == wanted }) else {
                throw CommandError(.invalid, "pool '\(name)': invalid variable: '\(wanted)'")
            }
            guard variable.applies(to: pool) else {
                let kind = variable.scope == .tiers ? "tier" : "\(variable.scope)"
                throw CommandError(
                    .accessDenied, "pool '\(name)' is not a \(kind) pool: variable not applicable")
            }
            if variable.isOption, variable.text(pool, committed) == nil {
                throw CommandError(.noEntry, "option '\(wanted)' is not set on pool '\(name)'")
            }
            if wanted == "hit_set_fpp", variable.text(pool, committed) == nil {
                throw CommandError(
                    .invalid, "hit set is not of type Bloom; invalid to get a false positive rate!")
            }
            chosen = [variable]
        }
        let lines = chosen.compactMap { variable in
            variable.text(pool, committed).map { "\(variable.name): \($0)\n" }
        }
        return call.reply(plain: lines.joined()) { formatter in
            formatter.object("pool") { fields in
                fields.string("pool", name)
                fields.int("pool_id", number)
                for variable in chosen { variable.dump(pool, committed, to: &fields) }
            }
        }
    }

    private func getQuota(_ call: CommandCall) throws -> CommandReply {
        let (number, pool, name) = try pool(call, in: committed)
        guard let sum = service.poolSum(number) else {
            throw CommandError(.noEntry, "no stats for pool '\(name)'")
        }
        let objects =
            pool.quotaMaxObjects == 0
            ? "N/A"
            : "\(CephUnits.count(pool.quotaMaxObjects)) objects"
                + "  (current num objects: \(sum.numObjects) objects)"
        let bytes =
            pool.quotaMaxBytes == 0
            ? "N/A"
            : "\(CephUnits.bytes(pool.quotaMaxBytes))  (current num bytes: \(sum.numBytes) bytes)"
        var reply = call.reply(
            plain: "quotas for pool '\(name)':\n  max objects: \(objects)\n  max bytes  : \(bytes)"
        ) { formatter in
            formatter.object("pool_quotas") {
                $0.string("pool_name", name)
                $0.int("pool_id", number)
                $0.int("quota_max_objects", pool.quotaMaxObjects)
                $0.int("current_num_objects", sum.numObjects)
                $0.int("quota_max_bytes", pool.quotaMaxBytes)
                $0.int("current_num_bytes", sum.numBytes)
            }
        }
        reply.output.writeString("\n")
        return reply
    }

    private func getApplication(_ call: CommandCall) throws -> CommandReply {
        func dump(_ metadata: CephMap<String, String>, to formatter: inout CephFormatter) {
            for (key, value) in metadata { formatter.string(key, value) }
        }
        func dump(_ pool: PGPool, named name: String, to formatter: inout CephFormatter) {
            formatter.object(name) { section in
                for (app, metadata) in pool.applicationMetadata {
                    section.object(app) { dump(metadata, to: &$0) }
                }
            }
        }
        guard let name = try call.arguments.string("pool"), !name.isEmpty else {
            return call.formatted(.jsonPretty) { formatter in
                formatter.object("pools") { section in
                    for (number, pool) in committed.pools {
                        dump(pool, named: committed.poolName(number), to: &section)
                    }
                }
            }
        }
        let pool = try pool(call, in: committed).pool
        guard let app = try call.arguments.string("app"), !app.isEmpty else {
            return call.formatted(.jsonPretty) { dump(pool, named: name, to: &$0) }
        }
        guard let metadata = pool.applicationMetadata[app] else {
            throw CommandError(.noEntry, "pool '\(name)' has no application '\(app)'")
        }
        guard let key = try call.arguments.string("key"), !key.isEmpty else {
            return call.formatted(.jsonPretty) { formatter in
                formatter.object(app) { dump(metadata, to: &$0) }
            }
        }
        guard let value = metadata[key] else {
            throw CommandError(
                .noEntry, "application '\(app)' on pool '\(name)' does not have key '\(key)'")
        }
        return CommandReply(text: "\(value)\n")
    }
}
