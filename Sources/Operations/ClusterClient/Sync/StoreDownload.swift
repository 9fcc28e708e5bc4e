import CephCluster
import CephCommon
import CephEncoding
import Messenger
import MonitorStore
import NIOCore
import NIOPosix
import SystemSupport

/// Copies the store of a live cluster.
package struct StoreDownload {
    /// A monitor has provided a store that the rest of its cluster has left behind.
    package struct Outdated: Error, CustomStringConvertible {
        package let monitor: EntityAddressVector

        package var description: String {
            "\(monitor) has an outdated store, because it is not in the quorum; pass another monitor with -m"
        }
    }

    /// A copy whose cluster log ends longer ago, in seconds, is compared with the other monitors.
    private static let recent = 15

    private let monitors: [EntityAddressVector]
    private let session: SyncSession

    /// Tries each monitor in turn until one provides its store.
    /// - Parameters:
    ///   - cluster: must have the `mon.` key.
    ///   - write: receives the transactions in order.
    /// - Throws: ``Outdated`` after the last transaction, if the copy must be discarded.
    package static func run(
        _ cluster: MonClientConfiguration, callbacks: ClientCallbacks,
        write: (StoreTransaction) throws -> Void
    ) async throws -> SyncSession.Result {
        let group = MultiThreadedEventLoopGroup(numberOfThreads: 1)
        defer { group.shutdownGracefully { _ in } }
        let session = try SyncSession(cluster, group, for: .backup, callbacks: callbacks)
        do {
            let result = try await StoreDownload(monitors: cluster.monitors, session: session).tryMonitors(
                write)
            await session.close()
            return result
        } catch {
            await session.close()
            throw error
        }
    }

    private func tryMonitors(_ write: (StoreTransaction) throws -> Void) async throws -> SyncSession.Result {
        var failures: [String] = []
        for (index, monitor) in monitors.enumerated() {
            do {
                if let result = try await copy(from: monitor, comparingWith: monitors[(index + 1)...], write)
                {
                    return result
                }
                failures.append("\(monitor) cannot provide a copy, because it is synchronizing")
            } catch let failure as SyncSession.Failure where !session.hasBegun {
                failures.append("\(monitor): \(failure)")
            }
        }
        throw SyncSession.Failure(
            description: "cannot copy the store: "
                + (failures.isEmpty ? "no monitor address is configured" : failures.joined(separator: "; "))
        )
    }

    /// A monitor also provides its store when it has been out of the quorum for weeks.
    private func copy(
        from monitor: EntityAddressVector, comparingWith others: ArraySlice<EntityAddressVector>,
        _ write: (StoreTransaction) throws -> Void
    ) async throws -> SyncSession.Result? {
        try await session.open(monitor)
        var log = (version: UInt64(0), value: ByteBuffer())
        let result = try await session.copy(after: nil) { chunk in
            for case .put(let key, let value) in chunk.operations where key.prefix == StorePrefix.log {
                if let version = UInt64(key.key), version > log.version { log = (version, value) }
            }
            try write(chunk)
        }
        guard let result else { return nil }
        let lastLine = (try? LogVersion.decode(from: log.value))?.entries.map(\.stamp.seconds).max() ?? 0
        guard abs(Int(SystemClock.wall.seconds) - Int(lastLine)) > Self.recent else { return result }
        for other in others where await hasCommits(other, after: result.version) {
            // A member of the quorum has those commits by now, too.
            try await Task.sleep(for: .seconds(1))
            guard await hasCommits(monitor, after: result.version) else { throw Outdated(monitor: monitor) }
            break
        }
        return result
    }

    /// - Returns: false also if the monitor does not reply.
    private func hasCommits(_ monitor: EntityAddressVector, after version: UInt64) async -> Bool {
        do {
            try await session.open(monitor)
            if let newest = try await session.copy(after: version, write: { _ in }) {
                return newest.version > version
            }
            // The monitor has trimmed that version, unless it is synchronizing and refuses every request.
            return try await session.copy(after: UInt64(Int64.max), write: { _ in }) != nil
        } catch {
            return false
        }
    }
}
