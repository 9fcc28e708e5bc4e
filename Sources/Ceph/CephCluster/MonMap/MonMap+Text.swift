import CephCommon
import CephEncoding

extension MonMap: CephDumpable {
    /// Dumps the body of `ceph mon dump`, up to `quorum`.
    public func dump(to formatter: inout CephFormatter) {
        formatter.int("epoch", epoch)
        if showsCiphers(at: formatter.release) { ciphers.dump(to: &formatter) }
        formatter.stream("fsid", fsid)
        formatter.stream("modified", lastChanged.zuluDescription)
        formatter.stream("created", created.zuluDescription)
        formatter.int("min_mon_release", minMonRelease.rawValue)
        formatter.string("min_mon_release_name", minMonRelease.name)
        formatter.int("election_strategy", strategy.rawValue)
        // Before 19.2, these two names end in a colon and a space.
        let colon = formatter.release >= .squid ? "" : ": "
        formatter.stream("disallowed_leaders\(colon)", disallowedLeaders.streamText)
        formatter.bool("stretch_mode", stretchModeEnabled)
        formatter.string("tiebreaker_mon", tiebreakerMonitor)
        formatter.stream("removed_ranks\(colon)", removedRanks.streamText)
        formatter.object("features") { features in
            persistentFeatures.dump("persistent", to: &features)
            optionalFeatures.dump("optional", to: &features)
        }
        formatter.array("mons") { mons in
            for (rank, name) in ranks.enumerated() {
                mons.object("mon") { mon in
                    mon.int("rank", rank)
                    (monitors[name] ?? MonInfo(name: name)).dump(to: &mon)
                }
            }
        }
    }

    /// 19.2.6 is the first release that prints cipher settings.
    private func showsCiphers(at release: CephRelease) -> Bool {
        release >= .tentacle || hasCiphers
    }

    /// The part of `ceph status` that is about the monmap.
    public func dumpSummary(to formatter: inout CephFormatter) {
        formatter.int("epoch", epoch)
        formatter.string("min_mon_release_name", minMonRelease.name)
        formatter.int("num_mons", count)
    }

    /// `e1: 3 mons at {a=…,b=…} removed_ranks: {}`
    public var summary: String {
        let places = monitors.map { "\($0.key)=\($0.value.publicAddresses)" }.joined(separator: ",")
        return "e\(epoch): \(count) mons at {\(places)} removed_ranks: {\(removedRanks.streamText)}"
    }
}

extension MonMap {
    /// The output of `ceph mon dump` in the given release.
    public func text(at release: CephRelease) -> String {
        var lines = [
            "epoch \(epoch)", "fsid \(fsid)", "last_changed \(lastChanged)", "created \(created)",
            "min_mon_release \(minMonRelease.rawValue) (\(minMonRelease.name))",
            "election_strategy: \(strategy.rawValue)",
        ]
        if stretchModeEnabled {
            lines += ["stretch_mode_enabled 1", "tiebreaker_mon \(tiebreakerMonitor)"]
        }
        if stretchModeEnabled || !disallowedLeaders.isEmpty {
            lines.append("disallowed_leaders \(disallowedLeaders.streamText)")
        }
        for (rank, name) in ranks.enumerated() {
            let info = monitors[name] ?? MonInfo(name: name)
            let place =
                info.crushLocation.isEmpty ? "" : "; crush_location \(info.crushLocation.streamText)"
            lines.append("\(rank): \(info.publicAddresses) mon.\(name)\(place)")
        }
        if showsCiphers(at: release) { lines += ciphers.lines }
        return lines.joined(separator: "\n") + "\n"
    }
}
