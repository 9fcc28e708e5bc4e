import CephCluster
import CephCommands
import CephEncoding
import CephPlacement

/// The commands for a cluster over two sites, with a third one for the tiebreaker monitor.
///
/// They need the monmap and the osdmap. They belong to neither service, so that the monmap does not depend on the osdmap.
final class StretchCommands {
    private let monMaps: MonMapService
    private let osdMaps: OSDMapService

    init(monMaps: MonMapService, osdMaps: OSDMapService) { (self.monMaps, self.osdMaps) = (monMaps, osdMaps) }

    static let commands: [Command<StretchCommands>] = [
        write("mon enable_stretch_mode") { try $0.enableStretchMode($1) },
        write("mon disable_stretch_mode") { try $0.disableStretchMode($1) },
        write("mon set_new_tiebreaker") { try $0.setTiebreaker($1.arguments) },
    ]

    private static func write(_ prefix: String, _ body: @escaping Command<StretchCommands>.Handler)
        -> Command<StretchCommands>
    {
        Command(prefix, .write, service: { $0.monMaps }, body)
    }

    private var pending: MonMap {
        get { monMaps.pending }
        set { monMaps.pending = newValue }
    }

    private func enableStretchMode(_ call: CommandCall) throws -> RequestOutcome {
        try osdMaps.mustHaveSettledPools()
        guard !monMaps.context.monmap.stretchModeEnabled else {
            throw CommandError(.invalid, "stretch mode is already engaged")
        }
        guard !pending.stretchModeEnabled else {
            return .reply(CommandReply(status: "stretch mode currently committing", text: ""))
        }
        func argument(_ name: String, _ what: String) throws -> String {
            guard let value = try call.arguments.string(name) else {
                throw CommandError(.invalid, "must specify a \(what)")
            }
            return value
        }
        var tiebreaker =
            try call.release >= .umbrella
            ? call.arguments.string("tiebreaker_mon") ?? "" : argument("tiebreaker_mon", "tiebreaker monitor")
        let rule = try argument(
            "new_crush_rule", "new crush rule that spreads out copies over multiple sites")
        let bucket = try argument("dividing_bucket", "dividing bucket")
        try osdMaps.checkClusterFeatures(.stretchMode)
        try osdMaps.stretch.checkPoolsCanStretch(ruleName: rule)
        if call.release >= .umbrella {
            let choice = TiebreakerChoice(
                monMap: monMaps.context.monmap, crush: osdMaps.pending.next.crush, siteType: bucket)
            tiebreaker = try choice.tiebreaker(named: tiebreaker)
        } else {
            try checkSites(dividedBy: bucket, tiebreaker: tiebreaker)
        }
        try osdMaps.drafts.apply {
            try osdMaps.stretch.enableStretchMode(dividingBucket: bucket, ruleName: rule)
        }
        pending.strategy = .connectivity
        pending.disallowedLeaders.insert(tiebreaker)
        pending.tiebreakerMonitor = tiebreaker
        pending.stretchModeEnabled = true
        monMaps.proposeTogether(with: osdMaps)
        return .propose(CommandReply(), now: true)
    }

    private func disableStretchMode(_ call: CommandCall) throws -> RequestOutcome {
        try osdMaps.mustHaveSettledPools()
        guard pending.stretchModeEnabled else {
            throw CommandError(.invalid, "stretch mode is already disabled")
        }
        guard try call.isSure() else {
            throw CommandError(
                .operationNotPermitted,
                " This command will disable stretch mode, which means all your pools will be reverted back"
                    + " to the default size, min_size and crush_rule. Pass --yes-i-really-mean-it to proceed."
            )
        }
        let rule = try call.arguments.string("crush_rule") ?? ""
        try osdMaps.drafts.apply { try osdMaps.stretch.disableStretchMode(ruleName: rule) }
        pending.stretchModeEnabled = false
        pending.tiebreakerMonitor = ""
        pending.disallowedLeaders.removeAll()
        pending.stretchMarkedDownMonitors.removeAll()
        monMaps.proposeTogether(with: osdMaps)
        return .propose(CommandReply(), now: true)
    }

    /// Checks that the monitors are in two buckets, and the tiebreaker in a third one.
    private func checkSites(dividedBy bucket: String, tiebreaker: String) throws {
        guard pending.strategy == .connectivity else {
            throw CommandError(
                .invalid, "Monitors must use the connectivity strategy to enable stretch mode")
        }
        guard pending.contains(tiebreaker) else {
            throw CommandError(.noEntry, "mon \(tiebreaker)does not seem to exist")
        }
        var tiebreakerSite = ""
        var sites: [String] = []
        for (name, info) in monMaps.context.monmap.monitors {
            guard let site = info.crushLocation[bucket] else {
                throw CommandError(
                    .invalid, "Could not find location entry for \(bucket) on monitor \(name)")
            }
            if name == tiebreaker {
                tiebreakerSite = site
            } else if !sites.contains(site) {
                sites.append(site)
            }
        }
        guard sites.count <= 2 else {
            throw CommandError(
                .invalid,
                "There are too many monitor buckets for stretch mode, found \(sites.joined(separator: ","))")
        }
        guard sites.count == 2 else {
            throw CommandError(
                .invalid,
                "There are not enough monitor buckets for stretch mode; must have at least 2 plus the"
                    + " tiebreaker but only found \(sites.first ?? "")")
        }
        guard !sites.contains(tiebreakerSite) else {
            throw CommandError(
                .invalid,
                "The named tiebreaker monitor \(tiebreaker) is in the same CRUSH bucket \(tiebreakerSite)"
                    + " as other monitors")
        }
    }

    private func setTiebreaker(_ arguments: CommandArguments) throws -> RequestOutcome {
        guard pending.stretchModeEnabled else {
            throw CommandError(.invalid, "Stretch mode is not enabled, so there is no tiebreaker")
        }
        let name = try arguments.required("name")
        try monMaps.requireMember(name)
        let location = pending.monitors[name]?.crushLocation ?? [:]
        guard !location.isEmpty else {
            throw CommandError(.invalid, "mon.\(name) does not have a location specified")
        }
        let committed = osdMaps.committed
        let siteType = committed.crush.typeNames[committed.stretchModeBucket] ?? ""
        guard let site = location[siteType] else {
            throw CommandError(
                .invalid,
                "mon.\(name) has a specificed location, but not a \(siteType), which is the stretch divider")
        }
        let others = pending.monitors.filter { other, info in
            other != name && other != pending.tiebreakerMonitor && info.crushLocation[siteType] == site
        }
        guard others.isEmpty else {
            throw CommandError(
                .invalid,
                "mon.\(name) has location \(site), which matches mons \(others.keys.joined(separator: ","))"
                    + " on the \(siteType) dividing bucket for stretch mode. Pass --yes-i-really-mean-it if"
                    + " you're sure you want to do this.(You really don't.)")
        }
        pending.tiebreakerMonitor = name
        pending.disallowedLeaders.insert(name)
        return .propose(CommandReply())
    }
}
