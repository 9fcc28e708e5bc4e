import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import ConsensusTypes
import NIOCore
import StoreModel

/// NVMe-oF gateways, and which of them serves which ANA group (src/mon/NVMeofGwMon.h); since 19.2.
///
/// `nvmeofgw` has the map under each version's number.
package final class NVMeofService: ServiceState, PaxosService {
    typealias GroupKey = NVMeofMap.GroupKey

    /// Identifies a gateway by group and name.
    struct GatewayID: Hashable {
        var group: GroupKey
        var name: String
    }

    /// The state of a gateway that only the leader keeps.
    struct LeaderState {
        /// The time of the last beacon; nil while the gateway serves nothing.
        var lastBeacon: Duration?
        var wentDown: Duration?
        var beganDeletion: Duration?
        /// The time before which the gateway does not get its ANA group back (`mon_nvmeofgw_failback_delay`).
        var failbackAfter: Duration?
        var sequence = BeaconSequence()
        /// Whether the gateway has reported itself available since the last election.
        var hasReported = false
    }

    /// The committed map.
    package private(set) var map = NVMeofMap()
    var pending = NVMeofMap()
    /// Whether ``leaderStates`` has yet to be matched with the map after an election.
    var isNewQuorum = false
    var leaderStates: [GatewayID: LeaderState] = [:]
    /// For each gateway group, the time until which failovers are suspended.
    var failoversSuspendedUntil: [GroupKey: Duration] = [:]

    let osdMaps: any OSDBlocklist

    init(context: ServiceContext, osdMaps: any OSDBlocklist) {
        self.osdMaps = osdMaps
        super.init(context: context, name: StorePrefix.gateways)
    }

    package static var commands: [Command<NVMeofService>] { gatewayCommands }

    // MARK: State

    package var hasInitialState: Bool { context.release >= .tentacle }

    package func forgetState() { map = NVMeofMap() }

    package func updateFromPaxos() throws {
        guard lastCommitted > 0, lastCommitted != UInt64(map.epoch) else { return }
        guard let value = try value(lastCommitted) else {
            throw MonitorStartError("nvmeofgw/\(lastCommitted), the last committed map, is not in the store")
        }
        map = try CephDecoder.decode(NVMeofMap.self, from: value, named: "nvmeofgw/\(lastCommitted)")
    }

    /// The first version is the empty map from ``createPending()``.
    package func createInitial() throws {}

    package func createPending() throws {
        let old = pending
        pending = map
        pending.epoch &+= 1
        // Keep the beacon state that was updated without a commit.
        for (key, group) in old.groups {
            for (name, gateway) in group.gateways {
                pending.groups[key]?.gateways[name]?.isUpToDate = gateway.isUpToDate
                pending.groups[key]?.gateways[name]?.beaconIndex = gateway.beaconIndex
            }
        }
    }

    package func read(_ proposal: StoreTransaction) throws { _ = try next(NVMeofMap.self, in: proposal) }

    package func encodePending(into transaction: inout StoreTransaction) throws {
        for key in pending.groups.keys where pending.groupEpochs[key] == nil {
            pending.groupEpochs[key] = pending.epoch
        }
        let version = UInt64(pending.epoch)
        put(version, context.encoded(pending), into: &transaction)
        putLastCommitted(version, into: &transaction)
        encodeHealth(health(of: pending), into: &transaction)
    }

    package func shouldStashFull() -> Bool { false }

    package var keptVersions: KeptVersions? { KeptVersions(.mon_max_nvmeof_epochs, in: context.options) }

    package func trimTarget() throws -> UInt64 { keptVersions?.oldest(upTo: UInt64(map.epoch)) ?? 0 }

    // MARK: Changes

    /// Changes a group of gateways, and notifies them if the change affects them.
    @discardableResult
    func change<R>(_ key: GroupKey, _ body: (inout NVMeofGroupChange) throws -> R) rethrows -> R {
        let now = context.latestNow
        let seconds: Double = context.options.float(.mon_osd_blocklist_default_expire)
        var change = NVMeofGroupChange(
            gateways: pending.groups[key]?.gateways ?? [:], timers: pending.timers[key]?.gateways ?? [:],
            disasters: pending.disasters[key] ?? [:],
            now: UInt64(now.seconds) * 1000 + UInt64(now.nanoseconds) / 1_000_000,
            allowsFailover: osdMaps.acceptsChanges
                && failoversSuspendedUntil[key] ?? .zero <= environment.monotonicTime
        ) { [self] addresses in
            osdMaps.blocklist(
                EntityAddressVector(addresses), until: now.advanced(by: Duration(seconds: seconds)),
                with: self)
        }
        change.relocatesToAnyLocation = context.has(.gatewayRelocation)
        for name in change.gateways.keys {
            guard let time = leaderStates[GatewayID(group: key, name: name)]?.failbackAfter else { continue }
            if environment.monotonicTime < time { change.delayedFailbacks.insert(name) }
        }
        let result = try body(&change)
        pending.groups[key, default: NVMeofGroup()].gateways = change.gateways
        pending.timers[key, default: NVMeofTimers()].gateways = change.timers
        pending.disasters[key] = change.disasters.isEmpty ? nil : change.disasters
        if change.mustNotify { pending.groupEpochs[key, default: pending.epoch] &+= 1 }
        if change.gateways.isEmpty {
            pending.groups[key] = nil
            pending.timers[key] = nil
            pending.groupEpochs[key] = nil
        }
        return result
    }

    /// Suspends failovers for a while, because gateways may be restarting and each move stalls their clients.
    func keepQuiet(_ key: GroupKey, for time: Duration? = nil) {
        let time = time ?? context.options.duration(.mon_nvmeofgw_skip_failovers_interval)
        failoversSuspendedUntil[key] = environment.monotonicTime + time
    }

    // MARK: Subscriptions

    package static let subscription = "NVMeofGw"

    /// Sends a gateway only its own state, and only when a change affects it.
    package func checkSubscriptions(of session: Session) {
        guard let subscription = session.subscriptions[Self.subscription] else { return }
        let address = Self.address(of: session)
        for (key, group) in map.groups {
            guard let epoch = map.groupEpochs[key], subscription.next <= UInt64(epoch),
                let name = group.gateways.first(where: {
                    $0.value.availability != .created && $0.value.addresses == address
                })?.key
            else { continue }
            context.push(message(for: name, key, of: map), to: session)
            session.subscriptions[Self.subscription] =
                subscription.isOneTime ? nil : Subscription(next: UInt64(epoch) + 1, isOneTime: false)
            return
        }
    }

    static func address(of session: Session) -> EntityAddressVector {
        EntityAddressVector(Array(session.addresses.addresses.prefix(1)))
    }

    /// A gateway's part of a map, with the epoch that is committed. The message is empty for a gateway that has lost its
    /// ANA groups to others, which makes that gateway exit.
    func message(for name: String, _ key: GroupKey, of map: NVMeofMap) -> MNVMeofGwMap {
        let epoch = self.map.groupEpochs[key] ?? self.map.epoch
        guard let gateway = map.groups[key]?.gateways[name],
            gateway.availability != .deleting, gateway.availability != .unavailable
        else {
            return MNVMeofGwMap(epoch: epoch)
        }
        var state = MNVMeofGwMap.Gateway()
        state.groupID = gateway.groupID
        state.epoch = epoch
        state.availability = gateway.availability
        state.tellsDifferences = map.tellsDifferences
        if let watch = leaderStates[GatewayID(group: key, name: name)] {
            state.sequence = watch.sequence.last
        }
        let groups = MNVMeofGwMap.GroupStates(gateway.exportedStates)
        state.subsystems = CephMap(gateway.subsystems.map { ($0.name, groups) })
        return MNVMeofGwMap(epoch: epoch, groups: [key: [name: state]])
    }
}

extension NVMeofGateway {
    /// The gateway's state for each ANA group from 0. Ids that do not exist are reported as not optimized.
    fileprivate var exportedStates: [MNVMeofGwMap.GroupState] {
        guard let last = states.last?.key, last < 1024 else { return [] }
        return (0...last).map { group in
            let isOptimized = [.active, .awaitsBlocklist].contains(states[group] ?? .standby)
            return MNVMeofGwMap.GroupState(
                isOptimized: isOptimized, osdEpoch: blocklistings[group]?.osdEpoch ?? 0)
        }
    }
}
