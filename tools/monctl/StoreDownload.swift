import CephEncoding
import CephTypes
import Messenger
import MonitorStore
import NIOCore

/// Copies the store of a live cluster.
enum StoreDownload {
    /// Asks one monitor after another until one gives its store.
    /// - Parameters:
    ///   - known: the last Paxos version of a copy to continue; nil asks for everything.
    ///   - write: gets the transactions that make the store, in order.
    static func run(
        _ configuration: MonClientConfiguration, _ group: any EventLoopGroup, after known: UInt64?,
        write: (StoreTransaction) throws -> Void
    ) async throws -> SyncSession.Result? {
        let session = try SyncSession(configuration, group, for: .backup)
        do {
            let result = try await ask(configuration.monitors, session, after: known, write)
            await session.close()
            return result
        } catch {
            await session.close()
            throw error
        }
    }

    private static func ask(
        _ monitors: [EntityAddressVector], _ session: SyncSession, after known: UInt64?,
        _ write: (StoreTransaction) throws -> Void
    ) async throws -> SyncSession.Result? {
        var refusals: [String] = []
        for monitor in monitors {
            do {
                try await session.open(monitor)
                if let result = try await session.copy(after: known, write: write) { return result }
                refusals.append(
                    "\(monitor) cannot provide a copy: it is synchronizing, or has trimmed the commits since the backup"
                )
            } catch let failure as SyncSession.Failure where !session.hasBegun {
                refusals.append("\(monitor): \(failure)")
            }
        }
        if known != nil { return nil }
        throw SyncSession.Failure(
            description: refusals.isEmpty ? "no monitor's address is known" : refusals.joined(separator: "; ")
        )
    }
}
