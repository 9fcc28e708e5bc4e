import CephCluster
import CephEncoding
import Messenger

/// Moves monitors to new addresses one at a time, while the cluster keeps serving clients.
package struct MonitorMove {
    /// The progress of a move.
    package enum Event {
        /// A ceph-mon exits because its address has changed, and the operator must start it again.
        case needsRestart(name: String)
        /// A monitor is in quorum at its new address.
        case rejoined(name: String, addresses: EntityAddressVector)
    }

    package let plan: MovePlan
    private let cluster: QuorumClient

    /// Reads the state of the quorum and plans the move. Changes nothing.
    /// - Parameters:
    ///   - destinations: `NAME=ADDRESS` for each monitor to move, or one network for all monitors.
    ///   - timeout: seconds to wait for each reply.
    package init(
        to destinations: [String], in configuration: MonClientConfiguration, timeout: Int,
        callbacks: ClientCallbacks
    ) async throws {
        cluster = QuorumClient(configuration, timeout: timeout, callbacks: callbacks)
        plan = try MovePlan(destinations, await cluster.state())
    }

    /// Carries out the plan. A monitor that does not rejoin gets its old address back, and the move stops there.
    /// - Parameters:
    ///   - grace: seconds for which a monitor keeps listening on its old address after the last use.
    ///   - rejoinTimeout: seconds for a monitor to rejoin the quorum; nil means 60, or 600 for ceph-mon.
    /// - Returns: the new monmap.
    package func run(grace: UInt32, rejoinTimeout: Int?, progress: (Event) -> Void) async throws -> MonMap {
        if plan.canKeepOldAddresses {
            _ = try await cluster.send(
                "config set", ["who": "mon", "name": "mon_old_address_grace", "value": "\(grace)"],
                force: true)
        }
        for step in plan.steps {
            try await move(step, timeout: rejoinTimeout ?? (step.needsRestart ? 600 : 60), progress)
        }
        return try await cluster.state().map
    }

    private func move(_ step: MovePlan.Step, timeout: Int, _ progress: (Event) -> Void) async throws {
        try await cluster.setAddresses(step.new, of: step.name)
        if step.needsRestart { progress(.needsRestart(name: step.name)) }
        if try await cluster.waitForQuorum(with: step.name, at: step.new, seconds: timeout) {
            return progress(.rejoined(name: step.name, addresses: step.new))
        }
        // The other monitors still form a quorum, so they can commit the old address again.
        try await cluster.setAddresses(step.old, of: step.name)
        let isBack = try await cluster.waitForQuorum(with: step.name, at: step.old, seconds: timeout)
        throw ClientError(
            description:
                "mon.\(step.name) did not rejoin the quorum at \(step.new) within \(timeout) s. Check that its host has "
                + "that address and that the other monitors can reach it. "
                + (isBack
                    ? "It is back in quorum at \(step.old), and the remaining monitors were not moved"
                    : "Its address was reset to \(step.old), but it has not rejoined yet; see its log"))
    }
}
