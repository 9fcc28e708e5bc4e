import CephCluster
import CephEncoding
import Messenger
import MonitorStore
import NIOCore

/// Copies the store of a live cluster.
enum StoreDownload {
    typealias Known = (version: UInt64, monMap: MonMap)

    /// Tries each monitor in turn until one provides its store.
    /// - Parameters:
    ///   - known: the last Paxos version and the monmap of a copy to continue; nil requests a full copy.
    ///   - write: receives the transactions in order.
    /// - Returns: nil if no monitor provides the commits after `known`, or if the monmap has changed.
    static func run(
        _ configuration: MonClientConfiguration, _ group: any EventLoopGroup, after known: Known?,
        callbacks: ClientCallbacks, write: (StoreTransaction) throws -> Void
    ) async throws -> SyncSession.Result? {
        let session = try SyncSession(configuration, group, for: .backup, callbacks: callbacks)
        do {
            let result = try await tryMonitors(configuration.monitors, session, after: known, write)
            await session.close()
            return result
        } catch {
            await session.close()
            throw error
        }
    }

    private static func tryMonitors(
        _ monitors: [EntityAddressVector], _ session: SyncSession, after known: Known?,
        _ write: (StoreTransaction) throws -> Void
    ) async throws -> SyncSession.Result? {
        var failures: [String] = []
        for monitor in monitors {
            do {
                try await session.open(monitor)
                if let known, try await known.monMap.lacks(session.monMap()) { return nil }
                if let result = try await session.copy(after: known?.version, write: write) { return result }
                failures.append(
                    "\(monitor) cannot provide a copy: it is synchronizing, or has trimmed the commits since the backup"
                )
            } catch let failure as SyncSession.Failure where !session.hasBegun {
                failures.append("\(monitor): \(failure)")
            }
        }
        if known != nil { return nil }
        throw SyncSession.Failure(
            description: "cannot copy the store: "
                + (failures.isEmpty ? "no monitor address is configured" : failures.joined(separator: "; "))
        )
    }
}
