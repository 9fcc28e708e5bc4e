import CephCluster
import CephEncoding
import Messenger
import Monitor
import NIOCore
import SystemSupport

/// Listening at the monitor's addresses, and changing them while it runs.
extension MonitorDaemon {
    /// Makes `ms_bind_retry_count` attempts, because an address may not be ready yet when the host boots.
    func bind(_ messenger: Messenger, to addresses: OwnAddresses, _ options: MonitorOptions) async throws {
        var attemptsLeft: Int = options.int(.ms_bind_retry_count)
        let delay: UInt16 = options.int(.ms_bind_retry_delay)
        while true {
            do {
                return try await steps.bind(messenger, to: addresses)
            } catch let error as UsageError where attemptsLeft > 1 {
                attemptsLeft -= 1
                log.note("\(error); retrying in \(delay) s", level: -1)
                guard try await pause(.seconds(Int64(delay))) else { throw error }
            }
        }
    }

    /// Waits, and returns false as soon as the monitor is asked to stop.
    private func pause(_ time: TimeAmount) async throws -> Bool {
        let result = loop.makePromise(of: Bool.self)
        loop.scheduleTask(in: time) { result.succeed(true) }
        ended.futureResult.whenComplete { _ in result.succeed(false) }
        return try await result.futureResult.get()
    }

    /// Listens at the monitor's new addresses from the monmap. If this host does not have them yet, the
    /// monitor keeps using the old addresses to reach its peers, and retries.
    func move(to addresses: EntityAddressVector) {
        guard let messenger, let monitor, monitor.listeningAddresses == addresses else { return }
        if !monitor.formerAddresses.all.isEmpty { messenger.keepAddresses() }
        // Announce before binding, because the next messages must reach peers from the new addresses.
        messenger.announce(addresses)
        let result = loop.makeFutureWithTask { [configuration] in
            try await messenger.move(
                to: OwnAddresses.bound(for: addresses, configuration), announcing: addresses)
        }
        result.assumeIsolated().whenComplete { [weak self] result in
            guard let self else { return }
            guard case .failure(let error) = result else {
                self.environment?.failingTasks.succeeded(.listening)
                return self.note("listening at \(addresses)")
            }
            let code = (error as? IOError)?.errnoCode ?? 0
            self.environment?.failingTasks.failed(
                .listening,
                "cannot listen at \(addresses), this monitor's address in the monmap: "
                    + "\(Self.reason(error))\(Self.advice(code)); retrying every 10 s")
            self.loop.assumeIsolated().scheduleTask(in: .seconds(10)) { [weak self] in
                self?.move(to: addresses)
            }
        }
    }

    /// The addresses that this monitor had before it moved, perhaps in an earlier process.
    var storedFormerAddresses: FormerAddresses {
        let data = FileSystem.contents(
            ofRegularFile: "\(configuration.dataDirectory)/\(FormerAddresses.file)")
        return FormerAddresses(text: String(decoding: data ?? [], as: UTF8.self))
    }

    func listenAtFormerAddresses(_ messenger: Messenger) async {
        for addresses in storedFormerAddresses.all where addresses != messenger.ownAddresses {
            do {
                try await messenger.listen(
                    atFormer: OwnAddresses.bound(for: addresses, configuration), announcing: addresses)
                note("also listening at former address \(addresses)")
            } catch {
                note("cannot listen at former address \(addresses): \(Self.reason(error))")
            }
        }
    }

    func leaveFormerAddresses() {
        guard let messenger else { return }
        loop.makeFutureWithTask { await messenger.leaveFormerAddresses() }.whenComplete { _ in }
    }
}
