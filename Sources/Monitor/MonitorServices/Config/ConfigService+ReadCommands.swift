import CephCluster
import CephCommands
import CephCommon
import CephEncoding
import NIOCore

extension ConfigService {
    static let readCommands: [Command<ConfigService>] = [
        .read("config get", get),
        .read("config dump") {
            service, call in
            call.reply(plain: service.map.plain(at: call.release)) { service.map.dumpList(to: &$0) }
        },
        .read("config help") { service, call in
            let name = MonitorOptions.normalized(try call.arguments.string("key") ?? "")
            guard let option = service.option(named: name) else {
                throw CommandError(
                    .noEntry, call.release >= .reef ? "configuration option '\(name)' not recognized" : "")
            }
            let note = option.isUnusedByMonitor ? "\nswift-ceph-mon doesn't use this option.\n" : ""
            return call.reply(plain: option.help + note) { $0.dump("option", option) }
        },
        .read("config ls") {
            service, call in
            let names =
                service.context.options.table.listedNames
                + service.moduleOptions.keys.sorted(by: String.precedes)
            return call.reply(plain: names.map { $0 + "\n" }.joined()) {
                $0.strings("options", each: "option", names)
            }
        },
        .read("config log", log),
        .read("config generate-minimal-conf") { service, _ in
            CommandReply(text: service.minimalConfiguration)
        },
    ]

    private static let get: @Sendable (ConfigService, CommandCall) throws -> CommandReply = { service, call in
        let who = try call.arguments.string("who") ?? ""
        guard let name = AuthEntityName(who) ?? AuthEntityName(who + ".") else {
            throw CommandError(.invalid, "unrecognized entity '\(who)'")
        }
        let values = service.entityValues(for: name, item: name.type == .osd ? who : nil)
        if let key = try call.arguments.string("key") {
            return try service.value(of: MonitorOptions.normalized(key), among: values, for: name)
        }
        return call.reply(plain: ConfigMap.plain(values)) { ConfigMap.dump(values, to: &$0) }
    }

    /// One option of one entity, as plain text in every format.
    private func value(
        of key: String, among values: CephMap<String, ConfigMap.EntityValue>, for name: AuthEntityName
    ) throws -> CommandReply {
        guard let option = option(named: key) else {
            throw CommandError(.noEntry, "unrecognized key '\(key)'")
        }
        if option.isNotForMonitor {
            guard key == "fsid" else { throw Self.isSpecial(key) }
            return CommandReply(text: "\(context.monmap.fsid)\n")
        }
        let value =
            values[key]?.option.rawValue
            ?? option.defaultValue(forDaemon: name.type != .client).description
        return CommandReply(text: value + "\n")
    }

    private static let log: @Sendable (ConfigService, CommandCall) throws -> CommandReply = { service, call in
        // Like Ceph, treat a negative count as a very large one.
        let wanted = UInt64(bitPattern: try call.arguments.int("num") ?? 10)
        let last = service.lastCommitted
        let sets = try ((last - min(last, wanted))..<last).reversed().map { try service.changeSet($0 + 1) }
        return call.reply(plain: sets.map(\.description).joined()) {
            $0.dump("changesets", each: "changeset", sets)
        }
    }

    /// The part of the configuration with which a client finds the monitors.
    private var minimalConfiguration: String {
        let monmap = context.monmap
        var text = "# minimal ceph.conf for \(monmap.fsid)\n[global]\n\tfsid = \(monmap.fsid)\n"
        text += "\tmon_host = \(monmap.hostsText)\n" + map.global.minimalText
        for sections in [map.byType, map.byID] {
            for (name, section) in sections where !section.minimalText.isEmpty {
                text += "\n[\(name)]\n\(section.minimalText)"
            }
        }
        return text
    }
}

extension ConfigMap.Section {
    fileprivate var minimalText: String {
        options.filter { $0.option.flags.contains(.minimalConf) && $0.mask.isEmpty }
            .map { "\t\($0.option.name) = \($0.rawValue)\n" }.joined()
    }
}

extension MonMap {
    /// The monitors' addresses, in the format of `mon_host` in a `ceph.conf`.
    package var hostsText: String {
        monitors.map { name, info in info.publicAddresses.minimalText }.joined(separator: " ")
    }
}

extension EntityAddressVector {
    /// A single address of msgr v1 at the old port is written in the format that old clients read.
    fileprivate var minimalText: String {
        guard addresses.count == 1, let only = addresses.first, only.kind == .legacy,
            only.socket.port == MonitorPort.legacy
        else { return description }
        return only.addressAndNonce
    }
}
