import CephEncoding
import CephTypes
import Monitor

/// Simulates `--fail`: the OSDs go down, and the monitor then marks them out according to its own rules.
struct OSDFailure {
    private let sandbox: MonitorSandbox
    private let osds: [Int32]

    init(_ failures: [PlanRequest.Failure], _ sandbox: MonitorSandbox) throws(PlanError) {
        self.sandbox = sandbox
        var osds: Set<Int32> = []
        for failure in failures { osds.formUnion(try Self.osds(of: failure, in: sandbox.state.osdMap)) }
        self.osds = osds.sorted()
    }

    private static func osds(of failure: PlanRequest.Failure, in map: OSDMap) throws(PlanError) -> [Int32] {
        let (crush, context) = (map.crush, "--fail \(failure.type) \(failure.name)")
        guard failure.type != "osd" else {
            guard let osd = Int32(failure.name.trimmingPrefix("osd.")), map.exists(osd) else {
                throw PlanError(usage: "\(context): no such OSD; 'osd ls' lists them")
            }
            return [osd]
        }
        guard let type = crush.type(named: failure.type) else {
            let types = crush.typeNames.values.joined(separator: ", ")
            throw PlanError(usage: "\(context): unknown CRUSH type; expected one of \(types)")
        }
        let buckets = crush.existingBuckets.filter { $0.type == type && !crush.isShadow($0.id) }
        guard let bucket = buckets.first(where: { crush.itemNames[$0.id] == failure.name }) else {
            let similar = buckets.compactMap { crush.itemNames[$0.id] }.nearest(to: failure.name)
            let advice = similar.map { "did you mean '\($0)'?" } ?? "'osd tree' lists them"
            throw PlanError(usage: "\(context): no such \(failure.type); \(advice)")
        }
        let osds = crush.devices(below: bucket.id).filter(map.exists)
        guard !osds.isEmpty else { throw PlanError(usage: "\(context): the \(failure.type) has no OSDs") }
        return osds
    }

    /// - Returns: a description of what the monitor did.
    func simulate() throws -> String {
        let wereIn = osds.filter(sandbox.state.osdMap.isIn)
        let reply = try sandbox.run(
            CommandArguments(prefix: "osd down", ["ids": .strings(osds.map(String.init))]))
        guard reply.code == 0 else { throw PlanError("cannot mark the OSDs down: \(reply.status)") }
        try sandbox.markDownOSDsOut()
        let (map, options) = (sandbox.state.osdMap, sandbox.state.options)
        let stayIn = wereIn.count(where: map.isIn)
        var parts = ["\(counted(osds.count, "OSD")) down"]
        if stayIn < wereIn.count {
            parts.append(
                "\(wereIn.count - stayIn) marked out after \(options.string("mon_osd_down_out_interval")) s")
        }
        if stayIn > 0 {
            let reason =
                map.flags.contains(.noOut)
                ? "noout is set" : "see mon_osd_min_in_ratio, mon_osd_down_out_subtree_limit and noout"
            parts.append("\(stayIn) not marked out (\(reason))")
        }
        return parts.joined(separator: ", ")
    }
}
