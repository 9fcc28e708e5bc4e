import CephCluster
import CephCommands
import CephEncoding
import CephPlacement
import Monitor

/// Stops, starts and adds OSDs in the sandbox. Each function returns a description of what the monitor did.
struct HardwareEvents {
    let sandbox: MonitorSandbox

    /// The target with its type in lower case, unless the CRUSH map has the type as it is written.
    func normalized(_ target: PlanEvent.Target) -> PlanEvent.Target {
        let type =
            sandbox.osdMap.crush.type(named: target.type) == nil ? target.type.lowercased() : target.type
        return PlanEvent.Target(type: type, name: type == "osd" ? target.name.lowercased() : target.name)
    }

    func affected(by target: PlanEvent.Target, _ hosts: DaemonHosts) throws -> DaemonHosts.Affected {
        let map = sandbox.osdMap
        // A host need not have OSDs.
        let osds =
            hosts.knows(target)
            ? (try? Self.osds(of: target, in: map)) ?? [] : try Self.osds(of: target, in: map)
        return hosts.affected(by: target, osds: osds, in: sandbox.state)
    }

    func osds(among daemons: Set<AuthEntityName>) -> [Int32] {
        daemons.ids(of: .osd).compactMap { Int32($0) }.filter(sandbox.osdMap.exists).sorted()
    }

    private static func osds(of target: PlanEvent.Target, in map: OSDMap) throws(PlanError) -> [Int32] {
        let (crush, context) = (map.crush, "\(target.type) \(target.name)")
        guard target.type != "osd" else {
            guard let osd = Int32(target.name.trimmingPrefix("osd.")), map.exists(osd) else {
                throw PlanError(usage: "\(context): no such OSD; 'osd ls' lists them")
            }
            return [osd]
        }
        guard let type = crush.type(named: target.type) else {
            let types = crush.typeNames.values.joined(separator: ", ")
            throw PlanError(usage: "\(context): unknown CRUSH type; expected one of \(types)")
        }
        let buckets = crush.existingBuckets.filter { $0.type == type && !crush.isShadow($0.id) }
        guard let bucket = buckets.first(where: { crush.itemNames[$0.id] == target.name }) else {
            let similar = buckets.compactMap { crush.itemNames[$0.id] }.suggestion(for: target.name)
            let advice = similar ?? "'osd tree' lists them"
            throw PlanError(usage: "\(context): no such \(target.type); \(advice)")
        }
        let osds = crush.devices(below: bucket.id).filter(map.exists)
        guard !osds.isEmpty else { throw PlanError(usage: "\(context): the \(target.type) has no OSDs") }
        return osds
    }

    /// The OSDs go down, and the monitor then marks them out according to its own rules.
    func fail(_ osds: [Int32]) throws -> String {
        let wereIn = osds.filter(sandbox.osdMap.isIn)
        if !osds.isEmpty { try run("osd down", ["ids": .strings(osds.map(String.init))]) }
        try sandbox.markDownOSDsOut()
        let (map, options) = (sandbox.state.osdMap, sandbox.state.options)
        let stayIn = wereIn.count(where: map.isIn)
        var parts = ["\(counted(osds.count, "OSD")) down"]
        if stayIn < wereIn.count {
            parts.append(
                "\(wereIn.count - stayIn) marked out after \(options.string(.mon_osd_down_out_interval)) s")
        }
        if stayIn > 0 {
            let reason =
                map.flags.contains(.noOut)
                ? "noout is set" : "see mon_osd_min_in_ratio, mon_osd_down_out_subtree_limit and noout"
            parts.append("\(stayIn) not marked out (\(reason))")
        }
        return parts.joined(separator: ", ")
    }

    func start(_ osds: [Int32]) throws -> String {
        try sandbox.boot(osds)
        let down = osds.count { !sandbox.osdMap.isUp($0) }
        return "\(counted(osds.count - down, "OSD")) up"
            + (down == 0 ? "" : ", \(down) kept down (destroyed, or noup is set)")
    }

    func add(_ disks: PlanEvent.Disks) throws -> String {
        let (location, deviceClass, old) = (
            try location(of: disks), try deviceClass(of: disks), sandbox.osdMap
        )
        for _ in 0..<disks.count { try run("osd create", [:]) }
        let osds = sandbox.osdMap.osdNumbers.filter { sandbox.osdMap.exists($0) && !old.exists($0) }
        for osd in osds {
            try run(
                "osd crush add",
                ["id": .int(Int64(osd)), "weight": .float(disks.weight), "args": .strings(location)])
        }
        if let deviceClass {
            try run(
                "osd crush set-device-class",
                ["class": .string(deviceClass), "ids": .strings(osds.map(String.init))])
        }
        return try start(osds) + ": " + abbreviated(osds.map { "osd.\($0)" })
    }

    private func location(of disks: PlanEvent.Disks) throws(PlanError) -> [String] {
        let crush = sandbox.osdMap.crush
        for word in disks.location where crush.type(named: String(word.prefix { $0 != "=" })) == nil {
            throw PlanError(
                usage:
                    "\(word): unknown CRUSH type; expected one of \(crush.typeNames.values.joined(separator: ", "))"
            )
        }
        if let host = crush.item(named: disks.host) {
            let present = crush.location(of: host).map { "\($0.type)=\($0.name)" }
            guard disks.location.allSatisfy(present.contains) else {
                throw PlanError(
                    usage:
                        "host \(disks.host) is already in \(present.joined(separator: " ")); omit the location"
                )
            }
        }
        return ["host=\(disks.host)"] + (disks.location.isEmpty ? ["root=default"] : disks.location)
    }

    private func deviceClass(of disks: PlanEvent.Disks) throws(PlanError) -> String? {
        let classes = sandbox.osdMap.crush.classNames.values
        guard disks.deviceClass != nil || classes.count <= 1 else {
            throw PlanError(
                usage:
                    "host \(disks.host): add class=NAME; the cluster has \(classes.joined(separator: ", "))")
        }
        return disks.deviceClass ?? classes.first
    }

    private func run(_ prefix: String, _ arguments: [String: CommandValue]) throws {
        let reply = try sandbox.run(CommandArguments(prefix: prefix, arguments))
        guard reply.code == 0 else { throw PlanError("cannot simulate '\(prefix)': \(reply.status)") }
    }
}
