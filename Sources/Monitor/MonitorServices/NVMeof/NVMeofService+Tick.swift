import CephCluster
import CephCommon
import CephEncoding
import ConsensusTypes

/// The leader's periodic work.
extension NVMeofService {
    package func onRestart() {
        (failoversSuspendedUntil, pending, isNewQuorum) = ([:], NVMeofMap(), true)
    }

    package func forgetBeacons() { leaderStates = [:] }

    /// A gateway whose failover was discarded must time out again.
    package func didDiscardChanges() { resumeGracePeriods() }

    package func onActive() {
        guard context.quorum.isLeader, hasInitialState else { return }
        if isNewQuorum { resumeGracePeriods() }
        // Enable differential beacons once all monitors support them, unless an operator has decided.
        let knowsDifferences = context.monmap.requiredFeatures.contains(.nvmeofBeaconDiff)
        guard isWriteable, lastCommitted > 0, knowsDifferences, pending.decidedOnDifferences == 0 else {
            return
        }
        (pending.decidedOnDifferences, pending.tellsDifferences) = (1, 1)
        proposeNow()
    }

    /// Continues the grace periods of serving gateways and of deletions, and starts those that this leader has not seen.
    private func resumeGracePeriods() {
        let (known, now) = (leaderStates, context.quorum.time)
        (leaderStates, isNewQuorum) = ([:], false)
        for (key, group) in map.groups {
            for (name, gateway) in group.gateways {
                let id = GatewayID(group: key, name: name)
                if gateway.availability == .available {
                    leaderStates[id] = LeaderState(lastBeacon: known[id]?.lastBeacon ?? now)
                }
                if gateway.availability == .deleting {
                    leaderStates[id] = LeaderState(beganDeletion: known[id]?.beganDeletion ?? now)
                }
            }
        }
    }

    package func tick() {
        guard isWriteable, hasInitialState else { return }
        // A failover blocklists the gateway's clients.
        guard osdMaps.isWriteable else { return repeatTick(whenWriteable: osdMaps) }
        let before = pending
        dropSilentGateways()
        for key in pending.groups.keys {
            change(key) { change in
                change.expireTimers()
                if !change.finishDeletion() { change.tidyUp() }
            }
        }
        if hasChanged(since: before) || health(of: pending) != storedHealth { proposeWhenDue() }
    }

    /// Fails over the gateways that have sent no beacon for `mon_nvmeofgw_beacon_grace`.
    func dropSilentGateways() {
        let now = environment.monotonicTime
        let grace = context.options.duration(.mon_nvmeofgw_beacon_grace)
        for (key, group) in pending.groups {
            for name in group.gateways.keys {
                let gatewayID = GatewayID(group: key, name: name)
                guard let last = leaderStates[gatewayID]?.lastBeacon,
                    context.isOverdue(since: last, grace: grace)
                else { continue }
                environment.log(1, .mon, "nvmeofgw: no beacon from \(name) for \(context.quorum.time - last)")
                leaderStates[gatewayID]?.lastBeacon = nil
                leaderStates[gatewayID]?.wentDown = now
                leaderStates[gatewayID]?.sequence = BeaconSequence()
                change(key) { $0.gatewayWentDown(name) }
            }
        }
    }

    func health(of map: NVMeofMap) -> HealthCheckMap {
        var (alone, down, deleting): ([String], [String], [String]) = ([], [], [])
        let grace = context.options.duration(.mon_nvmeofgw_delete_grace)
        for (key, group) in map.groups {
            if group.gateways.count == 1 {
                alone.append("NVMeoF Gateway Group '\(key.second)' has 1 gateway.")
            }
            for (name, gateway) in group.gateways {
                if gateway.availability == .unavailable {
                    down.append("NVMeoF Gateway '\(name)' is unavailable.")
                } else if gateway.availability == .deleting,
                    let began = leaderStates[GatewayID(group: key, name: name)]?.beganDeletion,
                    context.quorum.time - began > grace
                {
                    deleting.append("NVMeoF Gateway '\(name)' is in deleting state.")
                }
            }
        }
        var checks = HealthCheckMap()
        func add(_ code: String, _ detail: [String], _ summary: String) {
            guard !detail.isEmpty else { return }
            checks.add(
                code, .warning, "\(detail.count) \(summary)", count: Int64(detail.count), detail: detail)
        }
        add(
            "NVMEOF_SINGLE_GATEWAY", alone,
            "group(s) have only 1 nvmeof gateway; HA is not possible with single gateway.")
        add(
            "NVMEOF_GATEWAY_DOWN", down,
            "gateway(s) are in unavailable state; gateway might be down, try to redeploy.")
        add(
            "NVMEOF_GATEWAY_DELETING", deleting,
            """
            gateway(s) are in deleting state; namespaces are automatically balanced across remaining gateways, \
            this should take a few minutes.
            """)
        return checks
    }
}
