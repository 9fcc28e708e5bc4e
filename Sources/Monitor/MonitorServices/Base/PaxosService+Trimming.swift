import CephCommon
import ConsensusTypes
import StoreModel

/// Removes old versions that ``PaxosService/trimTarget()`` does not need any more.
extension PaxosService {
    /// Proposes a trim if one is due and this monitor is the leader (`maybe_trim`).
    package func trimIfDueOnTick() {
        if context.quorum.isLeader { trimIfDue() }
    }

    /// Describes a trim that would make `target` the oldest version.
    package func retention(to target: UInt64) -> VersionRetention {
        VersionRetention(
            name: name, first: firstCommitted, last: lastCommitted, kept: keptVersions, target: target,
            smallestTrim: context.tunables.serviceTrimMin)
    }

    /// The oldest of the ``PaxosService/keptVersions``; 0 if all versions stay.
    var oldestKeptVersion: UInt64 { keptVersions?.oldest(upTo: lastCommitted) ?? 0 }

    private func trimIfDue() {
        guard isWriteable else { return }
        failingTasks[.trimming] = nil
        do {
            let target = try trimTarget()
            guard retention(to: target).isTrimDue else { return }
            let available = target - firstCommitted
            let most = context.tunables.serviceTrimMax
            let end = most > 0 && available > most ? firstCommitted + trimLimit(available, most) : target
            guard end > firstCommitted else { return }
            var transaction = StoreTransaction()
            try trim(from: firstCommitted, to: end, in: &transaction)
            transaction.put(.firstCommitted(name), version: end)
            if case let latest = try number(StoreKeyName.fullLatest), latest > 0, latest < end {
                environment.log(
                    0, .mon, "service \(name): trim skipped, because it would remove full_latest \(latest)")
                return
            }
            try encodeTrimExtra(into: &transaction, first: end)
            context.paxos.propose(transaction) { _ in }
        } catch {
            environment.log(0, .mon, "service \(name): trim failed: \(error)")
            failingTasks[.trimming] = "\(error)"
        }
    }

    /// A long backlog is trimmed in larger steps.
    private func trimLimit(_ available: UInt64, _ most: UInt64) -> UInt64 {
        let bound = most &* context.tunables.serviceTrimMaxMultiplier
        return context.tunables.serviceTrimMaxMultiplier == 0 ? most : min(available, max(most, bound))
    }

    private func trim(from: UInt64, to: UInt64, in transaction: inout StoreTransaction) throws {
        for version in from..<to {
            transaction.erase(name, String(version))
            let full = fullKey(version)
            // Reading hundreds of large maps only to see that they exist would stall the monitor.
            if try storesFullVersions || value(full) != nil { transaction.erase(name, full) }
        }
        if context.tunables.compactOnTrim {
            transaction.compact(name, from: String(from &- 1), to: String(to))
            transaction.compact(name, from: fullKey(from &- 1), to: fullKey(to))
        }
    }
}
