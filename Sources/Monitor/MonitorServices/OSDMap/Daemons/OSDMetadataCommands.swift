import CephCommands
import CephCommon
import CephEncoding
import CephPlacement

/// Commands that show the metadata of OSDs.
struct OSDMetadataCommands: OSDMapCommands {
    let service: OSDMapService

    static let commands: [Command<OSDMapService>] = [
        read("osd find") { try $0.find($1) },
        .reading("osd metadata") { service, call in
            let handler = Self(service: service)
            if let osd = try call.osd(), osd >= 0 { return .reply(try handler.showMetadata(of: osd, call)) }
            return try service.replies.reply(call, from: service) {
                try handler.allMetadata(call.form)
            }
        },
        read("osd count-metadata") { handler, call in
            try handler.showCounts(call, of: call.arguments.required("property"))
        },
        read("osd versions") { handler, call in
            try handler.showCounts(call, of: "ceph_version")
        },
        read("osd numa-status") { try $0.showNUMAStatus($1) },
    ]

    private func find(_ call: CommandCall) throws -> CommandReply {
        let osd = try call.requiredOSD()
        guard committed.exists(osd) else { throw CommandError(.noEntry, "osd.\(osd) does not exist") }
        let metadata = try service.metadataStore.metadata(of: osd) ?? [:]
        let location = CephMap(committed.crush.location(of: osd).map { ($0.type, $0.name) })
        return call.formatted(.jsonPretty) { formatter in
            formatter.object("osd_location") { fields in
                fields.int("osd", osd)
                fields.dump("addrs", committed.clientAddresses[Int(osd)])
                fields.stream("osd_fsid", committed.osdUUIDs[Int(osd)])
                if let host = metadata["hostname"] { fields.string("host", host) }
                for name in ["pod_name", "pod_namespace", "container_name"] {
                    if let value = metadata[name] { fields.string(name, value) }
                }
                fields.object("crush_location") { for (type, name) in location { $0.string(type, name) } }
            }
        }
    }

    private func showMetadata(of osd: Int32, _ call: CommandCall) throws -> CommandReply {
        guard committed.exists(osd) else { throw CommandError(.noEntry, "osd.\(osd) does not exist") }
        guard let metadata = try service.metadataStore.metadata(of: osd) else {
            throw CommandError(.noEntry, "")
        }
        return call.formatted(.jsonPretty) { formatter in
            formatter.object("osd_metadata") {
                $0.int("id", osd)
                for (name, value) in metadata { $0.string(name, value) }
            }
        }
    }

    private func allMetadata(_ format: ReplyFormat) throws -> ReplyCache.Writer {
        let (known, osds) = (
            try service.metadataStore.allStored(), committed.osdNumbers.filter(committed.exists)
        )
        return {
            do {
                return try format.formatted(.jsonPretty) { formatter in
                    try formatter.array("osd_metadata") { list in
                        for osd in osds {
                            let metadata = try known[osd]?.decoded() ?? [:]
                            list.object("osd") {
                                $0.int("id", osd)
                                for (name, value) in metadata { $0.string(name, value) }
                            }
                        }
                    }
                }
            } catch {
                return CommandReply(CommandError(.input, "\(error)"))
            }
        }
    }

    private func showCounts(_ call: CommandCall, of field: String) throws -> CommandReply {
        try service.census(onlyUp: true, field: field).counts(of: field).reply(to: call, named: field)
    }

    private func showNUMAStatus(_ call: CommandCall) throws -> CommandReply {
        let all = try service.metadataStore.fields([
            "hostname", "numa_node", "numa_node_cpus", "network_numa_node", "network_numa_nodes",
            "objectstore_numa_node", "objectstore_numa_nodes",
        ])
        let known = committed.osdNumbers.filter(committed.exists).compactMap { osd in
            all[osd].map { (osd: osd, metadata: $0) }
        }
        var table = TextTable()
        table.column("OSD", .left, .right)
        table.column("HOST", .left, .left)
        table.column("NETWORK", .right, .right)
        table.column("STORAGE", .right, .right)
        table.column("AFFINITY", .right, .right)
        table.column("CPUS", .left, .left)
        for (osd, metadata) in known {
            let node = metadata["numa_node"]
            let cpus = metadata["numa_node_cpus"]
            let isPinned = node != nil && cpus != nil
            table.row([
                String(osd), metadata["hostname"] ?? "", metadata["network_numa_nodes"] ?? "-",
                metadata["objectstore_numa_nodes"] ?? "-", isPinned ? node ?? "" : "-",
                isPinned ? cpus ?? "" : "-",
            ])
        }
        return call.reply(plain: table.description) { formatter in
            formatter.array("osds") { list in
                for (osd, metadata) in known {
                    list.object("osd") { Self.dumpNUMA(osd, metadata, to: &$0) }
                }
            }
        }
    }

    private static func dumpNUMA(
        _ osd: Int32, _ metadata: CephMap<String, String>, to formatter: inout CephFormatter
    ) {
        func number(_ text: some StringProtocol) -> Int32 {
            Int32(text.prefix { $0 == "-" || $0.isWholeNumber }) ?? 0
        }
        formatter.int("osd", osd)
        formatter.string("host", metadata["hostname"] ?? "")
        for name in ["network_numa_node", "objectstore_numa_node", "numa_node"] {
            if let value = metadata[name] { formatter.int(name, number(value)) }
        }
        for name in ["network_numa_nodes", "objectstore_numa_nodes"] {
            guard let value = metadata[name] else { continue }
            formatter.ints(name, each: "node", value.split(separator: ",").map(number))
        }
        if let cpus = metadata["numa_node_cpus"].flatMap(cpuList) {
            formatter.ints("numa_node_cpus", each: "cpu", cpus)
        }
    }

    /// Parses a CPU list such as `0-3,8`; nil for any other text. Ranges must ascend, so that a short text cannot
    /// expand without bound.
    private static func cpuList(_ text: String) -> [Int]? {
        var cpus: [Int] = []
        for part in text.split(separator: ",") {
            let ends = part.split(separator: "-", omittingEmptySubsequences: false).map { Int($0) }
            guard let first = ends.first ?? nil, let last = ends.last ?? nil, ends.count <= 2, first <= last,
                first > cpus.last ?? -1, last < 1024
            else { return nil }
            cpus += first...last
        }
        return cpus
    }
}
