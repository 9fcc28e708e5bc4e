import CephCluster
import CephCommands
import CephCommon
import CephEncoding
import CephPlacement
import ConsensusTypes

/// Tracks the availability of each pool (`MgrStatMonitor::calc_pool_availability`). The leader counts when the manager
/// reports, so the result is committed with the report that it comes from, and every member can answer.
extension MgrStatService {
    static let availabilityCommands: [Command<MgrStatService>] = [
        .read("osd pool availability-status") { service, call in
            guard service.tracksPools else {
                throw CommandError(
                    .notSupported,
                    "availability tracking is disabled; you can enable it by setting the config option"
                        + " enable_availability_tracking")
            }
            let pools = service.poolAvailability.values
            return call.reply(plain: availabilityTable(pools)) { formatter in
                formatter.array("pools") { list in
                    for pool in pools { list.object("pool") { dump(pool, to: &$0) } }
                }
            }
        },
        .write("osd pool clear-availability-status") { service, call in
            try service.clearAvailability(call)
        },
    ]

    var tracksPools: Bool { context.options.bool(.enable_availability_tracking) }

    /// Counts the time since the last report for each pool that the manager knows, at most once in
    /// `pool_availability_update_interval`.
    func trackPools() {
        guard tracksPools else { return }
        let pause = context.options.duration(.pool_availability_update_interval)
        if let last = lastTracking, environment.monotonicTime - last < pause { return }
        lastTracking = environment.monotonicTime
        let now = environment.now
        if !hasTrackedPools {
            pending.poolAvailability = pending.poolAvailability.mapValues { $0.resumed(at: now) }
            hasTrackedPools = true
        }
        var pools: [(UInt64, PoolAvailability)] = []
        for (pool, unavailable) in pending.digest.unavailablePGs {
            guard let name = Int64(exactly: pool).flatMap({ osdMap().poolNames[$0] }) else { continue }
            var availability =
                pending.poolAvailability[pool] ?? PoolAvailability(poolName: name, since: now)
            availability.poolName = name
            availability.look(at: now, isServing: unavailable.isEmpty)
            pools.append((pool, availability))
        }
        pending.poolAvailability = CephMap(pools)
    }

    private func clearAvailability(_ call: CommandCall) throws -> RequestOutcome {
        guard tracksPools else {
            throw CommandError(
                .notSupported,
                "Availability tracking is disabled. Availability status can not be cleared while the feature"
                    + " is disabled. Enable it by setting the config option enable_availability_tracking to"
                    + " ``true`` then try again.")
        }
        let name = try call.arguments.string("pool") ?? ""
        guard let pool = osdMap().pool(named: name).flatMap(UInt64.init(exactly:)),
            pending.poolAvailability.contains(pool)
        else { throw CommandError(.noEntry, "unrecognized pool '\(name)'") }
        pending.poolAvailability[pool] = PoolAvailability(poolName: name, since: environment.now)
        return .propose(CommandReply())
    }

    private static func dump(_ pool: PoolAvailability, to formatter: inout CephFormatter) {
        formatter.string("pool", pool.poolName)
        formatter.int("uptime", pool.uptime)
        formatter.int("downtime", pool.downtime)
        formatter.float("mtbf", pool.meanTimeBetweenFailures)
        formatter.float("mttr", pool.meanTimeToRecover)
        formatter.int("num_failures", pool.failureCount)
        formatter.float("score", pool.score)
        formatter.bool("available", pool.isAvailable)
    }

    private static func availabilityTable(_ pools: some Sequence<PoolAvailability>) -> String {
        func span(_ seconds: some BinaryInteger) -> String {
            UTime(seconds: UInt32(clamping: seconds)).roughly
        }
        var table = TextTable()
        table.column("POOL", .left, .left)
        for heading in ["UPTIME", "DOWNTIME", "NUMFAILURES", "MTBF", "MTTR", "SCORE", "AVAILABLE"] {
            table.column(heading, .left, .right)
        }
        for pool in pools {
            table.row([
                pool.poolName, span(pool.uptime), span(pool.downtime), "\(pool.failureCount)",
                span(UInt64(pool.meanTimeBetweenFailures)), span(UInt64(pool.meanTimeToRecover)),
                CephNumber.general(pool.score), pool.isAvailable ? "1" : "0",
            ])
        }
        return "\(table)"
    }
}
